//! 遅延のないネットワークでつないだノード。選挙やレプリケーションの 1 往復を、一度に進める。

use consensus::{Body, Command, Node, Rules};
use model_types::Nodes;

/// Raft のクラスター。どの操作でも、`reached` はリクエストの届くノードである。
#[derive(Clone, Debug)]
pub(crate) struct Group {
    /// 設定
    pub rules: Rules,
    /// 番号順のノード
    pub nodes: Vec<Node>,
}

impl Group {
    /// ログは空で、0 番のノードがリーダーである。
    pub(crate) fn new(rules: Rules) -> Group {
        Group { rules, nodes: (0..rules.nodes()).map(Node::new).collect() }
    }

    /// `node` が立候補する。当選したか。
    pub(crate) fn elect(&mut self, node: usize, reached: Nodes) -> bool {
        self.nodes[node].campaign(&self.rules);
        self.round(node, reached)
    }

    /// `node` が `command` をログに追加し、複製する。コミットできたか。
    pub(crate) fn commit(&mut self, node: usize, command: Command, reached: Nodes) -> bool {
        if !self.nodes[node].propose(&self.rules, command) {
            return false;
        }
        self.round(node, reached);
        self.nodes[node].committed(&self.rules) == self.nodes[node].log().entries.len()
    }

    /// `node` がリクエストを 1 回ずつ送る。リーダーとして、過半数に受理されたか。
    pub(crate) fn round(&mut self, node: usize, reached: Nodes) -> bool {
        // 自分の分を、初めから数える。
        let mut agreed = 1;
        for to in reached.iter() {
            let reply = self.exchange(node, to);
            if reply.is_some_and(|body| body != Body::Refused) {
                agreed += 1;
            }
        }
        self.rules.is_majority(agreed) && self.nodes[node].is_leader()
    }

    /// リクエストと応答を 1 往復させ、応答の中身を返す。どちらかが送られなければ `None`。
    fn exchange(&mut self, from: usize, to: usize) -> Option<Body> {
        // リーダーは、ログを先頭(インデックス 0 の続き)からすべて送る。
        let request = self.nodes[from].request(to, 0)?;
        let reply = self.nodes[to].receive(&self.rules, &request)?;
        self.nodes[from].receive(&self.rules, &reply);
        Some(reply.body)
    }
}
