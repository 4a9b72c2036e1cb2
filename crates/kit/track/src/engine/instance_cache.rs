//! サーバーとワーカーの状態を、それまでに受けた入力の列で表す。
//!
//! 読者の型はコピーも比較もできないが、同じ入力の列には同じ出力を返す。
//! そこで、入力の列を木にして共有し、読者のコードは、初めて現れた列に対してだけ実行する。

use std::fmt::Display;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use super::admin::ADMIN;
use super::cause::{Cause, Failure};
use super::event::{Client, Loss, Restart};
use super::fingerprint;
use super::instance::{Input, Instance, Output, Subject};
use crate::api::disk::{Operation, Record};

/// 覚えておく入力の列の数。超えたら忘れる。もう一度実行するだけで、結果は変わらない。
const MOST_KNOWN: usize = 200_000;
/// 動かしたままにしておく数。1 回の実行に出てくる、すべてのサーバーとワーカーが収まる。
const MOST_RUNNING: usize = 8;

/// ある入力の列を受け終えた、サーバーかワーカー。コピーしても、中身は共有される。
#[derive(Clone)]
pub(super) struct InstanceState(Rc<Node>);

/// 入力の木の節。`parent` までの入力に続けて `input` を渡すと、`output` が返った。
struct Node {
    parent: Option<InstanceState>,
    input: Input,
    output: Output,
    /// 初めからここまでの入力の、フィンガープリント
    key: u64,
}

impl InstanceState {
    /// 最後の入力に対する出力。
    pub(super) fn output(&self) -> &Output {
        &self.0.output
    }

    /// このサーバーが `restart` のように落ちたあとで、ディスクに残る記録。
    ///
    /// 途中で落ちる場合も、読者のコードは最後まで動かしてある。
    /// 済んでいなかった操作を、ここで捨てる。
    pub(super) fn surviving_records(&self, restart: Restart) -> Vec<Record> {
        let mut records = Vec::new();
        // `records` の先頭から数えて、`fsync` の済んだ件数。
        let mut synced = 0;
        for node in self.history() {
            // 起動したときに読めた記録は、もうディスクに届いている。
            if let Input::Boot { records: at_boot, .. } = &node.input {
                records = at_boot.clone();
                synced = records.len();
            }
            let Output::Reply { operations, .. } = &node.output else { continue };
            // 途中で切れるのは、最後の入力への操作だけである。
            let done = match restart.operations {
                Some(count) if node.key == self.0.key => usize::from(count),
                _ => operations.len(),
            };
            for operation in operations.iter().take(done) {
                match operation {
                    Operation::Append(record) => records.push(record.clone()),
                    Operation::Sync => synced = records.len(),
                }
            }
        }

        // 済んだ操作のうち、落ち方によって失われるものを除く。
        match restart.loss {
            Loss::Nothing => {}
            Loss::Unsynced => records.truncate(synced),
            Loss::Latest(count) => records.truncate(records.len().saturating_sub(count)),
        }
        records
    }

    /// このサーバーが、起動してから `fsync` した回数。
    pub(super) fn syncs(&self) -> usize {
        let mut syncs = 0;
        for node in self.history() {
            if let Output::Reply { operations, .. } = &node.output {
                syncs += operations.iter().filter(|it| **it == Operation::Sync).count();
            }
        }
        syncs
    }

    /// 受けた入力と出力。古い順に並び、先頭には必ず起動の入力がある。
    fn history(&self) -> Vec<&Node> {
        let mut nodes = Vec::new();
        let mut next = Some(self);
        while let Some(InstanceState(node)) = next {
            nodes.push(&**node);
            next = node.parent.as_ref();
        }
        nodes.reverse();
        nodes
    }
}

// 同じ入力の列を受けたものは同じ状態なので、比較にもハッシュにも `key` だけを使う。
impl PartialEq for InstanceState {
    fn eq(&self, other: &InstanceState) -> bool {
        self.0.key == other.0.key
    }
}

impl Eq for InstanceState {}

impl Hash for InstanceState {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.0.key.hash(hasher);
    }
}

impl Drop for Node {
    /// 親を再帰で捨てると、終わらないワーカーの長い列でスタックがあふれる。
    fn drop(&mut self) {
        let mut next = self.parent.take();
        while let Some(InstanceState(parent)) = next {
            // ほかからも指されている親に着いたら、そこで止まる。
            next = Rc::into_inner(parent).and_then(|mut node| node.parent.take());
        }
    }
}

/// 読者のコードを実行して、サーバーとワーカーの次の状態を求める。
pub struct InstanceCache<'a> {
    subject: &'a dyn Subject,
    /// 実行済みの入力の列。覚えない設定では `None`
    known: Option<fingerprint::Map<InstanceState>>,
    /// 動かしたままのものと、それが受けた入力の列の [`Node::key`]。最後に使ったものが末尾にある。
    /// 続きの入力なら、初めから実行し直さずに済む。
    running: Vec<(u64, Box<dyn Instance>)>,
}

impl<'a> InstanceCache<'a> {
    /// 1 本の実行のためのもの。どの入力も、省かずに読者のコードへ渡す。
    pub fn new(subject: &'a dyn Subject) -> InstanceCache<'a> {
        InstanceCache { subject, known: None, running: Vec::new() }
    }

    /// 枝分かれする探索のためのもの。同じ入力の列は、二度実行しない。
    pub fn remembering(subject: &'a dyn Subject) -> InstanceCache<'a> {
        InstanceCache { known: Some(fingerprint::Map::default()), ..InstanceCache::new(subject) }
    }

    /// 分岐した実行のためのもの。`known` の出力は知っているが、動かしているものは共有しない。
    pub(super) fn beside(&self, known: &[InstanceState]) -> InstanceCache<'a> {
        let known = known
            .iter()
            .map(|instance_state| (instance_state.0.key, instance_state.clone()))
            .collect();
        InstanceCache { known: Some(known), ..InstanceCache::new(self.subject) }
    }

    /// `parent` に `input` を渡したあとの状態。`parent` がなければ、新しく起動する。
    pub(super) fn feed(&mut self, parent: Option<&InstanceState>, input: Input) -> InstanceState {
        let key = fingerprint::of(&(parent, &input));
        if let Some(instance_state) = self.known.as_ref().and_then(|known| known.get(&key)) {
            return instance_state.clone();
        }

        // 初めての列である。起動や再現の失敗も、出力の 1 つとして覚える。
        let output = self.execute(parent, &input, key).unwrap_or_else(Output::Failed);
        let instance_state =
            InstanceState(Rc::new(Node { parent: parent.cloned(), input, output, key }));
        if let Some(known) = &mut self.known {
            if known.len() >= MOST_KNOWN {
                known.clear();
            }
            known.insert(key, instance_state.clone());
        }
        instance_state
    }

    /// `instance_state` に続けて `inputs` が届きそうだと知らせる([`Subject::prefetch`])。
    pub(super) fn prefetch(
        &self,
        instance_state: &InstanceState,
        inputs: impl Iterator<Item = Input>,
    ) -> bool {
        let earlier = instance_state.history().into_iter().map(|node| node.input.clone());
        self.subject.prefetch(&earlier.chain(inputs).collect::<Vec<_>>())
    }

    /// `instance_state` を動かしているものを終わらせる。本物のプロセスなら `kill -9` になる。
    pub(super) fn kill(&mut self, instance_state: &InstanceState) {
        drop(self.take(instance_state));
    }

    /// `instance_state` を動かしているもの。
    pub(super) fn instance_of(
        &mut self,
        instance_state: &InstanceState,
    ) -> Option<&mut Box<dyn Instance>> {
        let index = self.position(instance_state)?;
        let (_, instance) = &mut self.running[index];
        Some(instance)
    }

    /// 読者のコードに `input` を渡す。
    /// 続きを受けられるなら、`key` の列を受けたものとして動かしておく。
    fn execute(
        &mut self,
        parent: Option<&InstanceState>,
        input: &Input,
        key: u64,
    ) -> Result<Output, Failure> {
        let mut instance = match parent {
            Some(parent) => self.revive(parent)?,
            None => self.spawn(input)?,
        };
        let output = instance.feed(input);
        // 注文を終えたワーカーと、失敗したものは、ここで捨てる。
        if matches!(output, Output::Reply { .. } | Output::Call(_)) {
            if self.running.len() >= MOST_RUNNING {
                // いちばん長く使っていないものを終わらせる。
                self.running.remove(0);
            }
            self.running.push((key, instance));
        }
        Ok(output)
    }

    /// `instance_state` の状態にあるものを返す。動かしたままのものがなければ、同じ入力を初めから渡して作る。
    fn revive(&mut self, instance_state: &InstanceState) -> Result<Box<dyn Instance>, Failure> {
        if let Some(instance) = self.take(instance_state) {
            return Ok(instance);
        }
        let history = instance_state.history();
        let mut instance = self.spawn(&history[0].input)?;
        for node in history {
            check_repeated(&node.input, &node.output, &instance.feed(&node.input))?;
        }
        Ok(instance)
    }

    /// `first` を受けるものを起動する。管理者のワーカーだけは、読者のコードを使わない。
    fn spawn(&self, first: &Input) -> Result<Box<dyn Instance>, String> {
        match first {
            Input::Start { name, .. } if *name == Client::Admin.name() => ADMIN.instance(first),
            _ => self.subject.instance(first),
        }
    }

    /// `instance_state` を動かしているものを、`running` から取り出す。
    fn take(&mut self, instance_state: &InstanceState) -> Option<Box<dyn Instance>> {
        let index = self.position(instance_state)?;
        let (_, instance) = self.running.remove(index);
        Some(instance)
    }

    /// `instance_state` を動かしているものの、`running` の中での位置。
    fn position(&self, instance_state: &InstanceState) -> Option<usize> {
        self.running.iter().position(|(key, _)| *key == instance_state.0.key)
    }
}

/// 同じ `input` への 2 回の出力が、同じであることを確かめる。
///
/// ディスクの中身は比べない。`HashSet` を書き出す正しいストアでは、実行のたびに順序が変わる。
pub(crate) fn check_repeated(input: &Input, before: &Output, now: &Output) -> Result<(), Failure> {
    match (before, now) {
        _ if before == now => Ok(()),
        (Output::Reply { reply, .. }, Output::Reply { reply: again, .. }) if reply == again => {
            Ok(())
        }
        (_, Output::Failed(failure)) => Err(failure.clone()),
        _ => Err(unrepeatable(input.recipient(), before.gist(), now.gist())),
    }
}

/// 同じ入力に、前は `before` を、今度は `now` を返した `who` について、原因と直し方を述べる。
/// どの行のせいかは実行から分からないので、違った値そのものを手がかりにする。
pub(crate) fn unrepeatable(who: &str, before: impl Display, now: String) -> Failure {
    let sentence = format!(
        "{who}が、同じ入力に対して前と違う動きをした。\n  前: {before}\n  今: {now}\n\
         この違いを生む値を探す。乱数、本物の時計、プロセス ID は使えない。\n\
         グローバル変数やクラスの変数は、起動し直しても残るので、状態はフィールドに置く。\n\
         時刻は引数か io の now から、重ならない名前は io の unique から得る。\n\
         待ち時間を揺らすなら、ワーカーの名前をシードにした乱数を、注文ごとに作る。"
    );
    Failure { cause: Cause::Unrepeatable, sentence }
}
