//! ロックサービスの記録と、ノードの故障。
//!
//! 時刻は持たない。延長されていないキーは、いつ失効してもよいものとして扱う。
//! 合意と同期のレプリケーションは、外から見える 1 つの記録で表す。
//! その記録が失われないことは、このモデルの結論ではなく前提である。
//! 非同期のレプリカには、最悪の場合として、昇格するまで何も届かない。

use model_types::Client::{self, A, B};

use crate::design::{Fault, Service};

// `Lock::nodes` の添字。レプリカを使うのは、Redis だけである。
const PRIMARY: usize = 0;
const REPLICA: usize = 1;

/// 取得のときに書く、ロックのキー。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Key {
    /// キーを書いたワーカー
    by: Client,
    /// `by` の今の取得で書いたキーか。前の取得のキーは乱数が違うので、延長も解放もされない
    is_current: bool,
}

/// 1 つのノードの記録。
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Node {
    key: Option<Key>,
    /// 最後に発行したトークン
    issued: u8,
}

/// プライマリとレプリカの記録と、それぞれに誰が届くか。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Lock {
    service: Service,
    nodes: [Node; 2],
    /// B からプライマリに届かない。フェイルオーバーか分断で起きる
    is_primary_gone: bool,
    /// A からはプライマリにしか届かない。分断で起きる
    is_split: bool,
}

impl Lock {
    /// キーも故障もない、初めの記録。
    pub(crate) fn new(service: Service) -> Lock {
        Lock { service, nodes: [Node::default(); 2], is_primary_gone: false, is_split: false }
    }

    /// `client` のリクエストを処理するノード。過半数の要るサービスは、孤立した側では働かない。
    fn node(&self, client: Client) -> Option<usize> {
        let is_isolated = self.is_split && client == A;
        match self.service {
            Service::None => None,
            Service::Redis if self.is_primary_gone && !is_isolated => Some(REPLICA),
            Service::Redis => Some(PRIMARY),
            // Redis のほかは、記録を 1 つで表すので、届くならいつも `PRIMARY` である。
            _ if is_isolated => None,
            _ => Some(PRIMARY),
        }
    }

    /// どちらかのワーカーが使っているノード。2 人が同じノードを使っていれば、2 回現れる。
    fn serving(&self) -> impl Iterator<Item = usize> + use<> {
        [self.node(A), self.node(B)].into_iter().flatten()
    }

    /// 使われているノードのどれかに、`client` のキーがあるか。前の取得のキーも含む。
    pub(crate) fn is_holder(&self, client: Client) -> bool {
        self.serving().any(|it| self.nodes[it].key.is_some_and(|key| key.by == client))
    }

    /// `by` から届くノードに、今の取得のキーが残っているか。
    pub(crate) fn can_renew(&self, by: Client) -> bool {
        self.node(by).is_some_and(|it| self.nodes[it].key == Some(Key { by, is_current: true }))
    }

    /// 取得のあとの記録。取得できなければ `None`。
    pub(crate) fn acquired(&self, by: Client) -> Option<Lock> {
        let node = self.node(by)?;
        if self.nodes[node].key.is_some() {
            return None;
        }
        let mut next = *self;
        next.nodes[node].key = Some(Key { by, is_current: true });
        Some(next)
    }

    /// `client` の使うノードが、最後に発行したトークン。未発行か、届かなければ 0。
    pub(crate) fn issued(&self, client: Client) -> u8 {
        self.node(client).map_or(0, |it| self.nodes[it].issued)
    }

    /// `client` の使うノードが、次のトークンを発行する。届くノードがなければ `None`。
    pub(crate) fn issue(&mut self, client: Client) -> Option<u8> {
        let node = self.node(client)?;
        self.nodes[node].issued += 1;
        Some(self.issued(client))
    }

    /// `by` が解放する。届かないノードのキーは、延長されないまま残る。
    pub(crate) fn release(&mut self, by: Client) {
        if let Some(node) = self.node(by) {
            self.nodes[node].key.take_if(|key| key.by == by && key.is_current);
        }
        self.abandon(by);
    }

    /// `by` が、解放せずに延長をやめる。
    pub(crate) fn abandon(&mut self, by: Client) {
        for node in &mut self.nodes {
            if let Some(key) = &mut node.key
                && key.by == by
            {
                key.is_current = false;
            }
        }
    }

    /// 延長されていないキーが失効したあとの記録。そういうキーがなければ `None`。
    /// 止まっているワーカー `paused` のキーも、延長されない。
    ///
    /// 延長が届かないだけのワーカーは、自分の時計で期限より先に処理をやめるので、
    /// それまでは失効しない。
    pub(crate) fn expired(&self, paused: Option<Client>) -> Option<Lock> {
        if !self.service.expires() {
            return None;
        }
        let mut next = *self;
        for node in self.serving() {
            next.nodes[node].key.take_if(|key| !key.is_current || paused == Some(key.by));
        }
        if next == *self { None } else { Some(next) }
    }

    /// ロックサービスに起きる故障を与える。
    pub(crate) fn inject(&mut self, fault: Fault) {
        match fault {
            // 期限が早く来るので、延長されているキーも消える。
            Fault::Clock if self.service.expires() => self.nodes[PRIMARY].key = None,
            Fault::Failover => self.is_primary_gone = true,
            // 在庫と同じデータベースにある記録は、在庫と一緒に巻き戻る。
            Fault::StockFailover if matches!(self.service, Service::Plain | Service::Database) => {
                *self = Lock::new(self.service);
            }
            Fault::Partition => {
                self.is_primary_gone = true;
                self.is_split = true;
            }
            // ワーカーの故障や、同期のレプリカの昇格では、記録は変わらない。
            _ => {}
        }
    }
}
