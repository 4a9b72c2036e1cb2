//! ロックサーバーとストアの代わりに、使い捨ての PostgreSQL で読者の SQL を実行する。

mod server;
mod session;
mod sql_file;

use std::cell::RefCell;
use std::path::Path;
use std::rc::Rc;

pub(super) use server::find_programs;
pub(crate) use session::{Answer, PATIENCE, STUCK, Session};
pub(crate) use sql_file::Statement;

use self::server::Server;
use self::sql_file::{Script, begins_with};
use super::remote::Processes;
use crate::api::protocol::{Ms, Reply, Request, Role};
use crate::engine::{Input, Instance, Output, Setup, Subject};

/// 読者の SQL と、それを実行するサーバー。エラーは、どれも読者に見せる文である。
pub(crate) struct Database {
    script: Script,
    server: Server,
    /// `:ms` に入れる、リース期間
    ttl: Ms,
}

impl Database {
    /// サーバーを起動して、`path` の初めにある文でテーブルを作る。
    pub(crate) fn launch(path: &Path, ttl: Ms) -> Result<Database, String> {
        let database = Database { script: Script::read(path)?, server: Server::launch()?, ttl };
        let mut session = database.connect()?;
        database.reset(&mut session)?;
        Ok(database)
    }

    /// 新しい接続を開き、サーバーの側のプロセスの ID を控える。
    pub(crate) fn connect(&self) -> Result<Session, String> {
        let mut session = Session::connect(self.server.psql())?;
        session.pid = session.run("SELECT pg_backend_pid()")?;
        Ok(session)
    }

    /// テーブルを作り直す。
    pub(crate) fn reset(&self, session: &mut Session) -> Result<(), String> {
        session.run("DROP SCHEMA public CASCADE; CREATE SCHEMA public")?;
        session.create_tables(&self.script.schema)
    }

    /// `session` で、`request` の処理を始める。
    pub(crate) fn begin(&self, session: &mut Session, request: Request) -> Result<(), String> {
        session.begin(request, self.ttl, self.script.statements(request)?);
        Ok(())
    }

    /// クラッシュさせて、起動し直す。それまでの接続は、すべて切れる。
    pub(crate) fn restart(&mut self) -> Result<(), String> {
        self.server.restart()
    }
}

/// 読者のワーカーを、PostgreSQL の上で動かす。
/// ロックサーバーとストアの再起動は、どちらも PostgreSQL の再起動になる。
pub(super) struct OnPostgres {
    shared: Rc<RefCell<Shared>>,
    workers: Processes,
}

/// ロックサーバーとストアの役が共有する、1 つの PostgreSQL。
struct Shared {
    database: Database,
    /// ふつうのリクエストを処理する接続
    session: Session,
    /// 途中で止めてあるリクエストと、その接続
    stalled: Option<(Request, Session)>,
    /// もう起動したサーバー
    booted: Vec<Role>,
}

impl OnPostgres {
    /// `path` の SQL を実行する PostgreSQL を起動する。ワーカーは、`workers` で動かす。
    pub(super) fn launch(path: &Path, workers: Processes) -> Result<OnPostgres, String> {
        // ここでのリース期間は仮の値で、サーバーの起動(`Shared::boot`)のたびに置き換わる。
        let database = Database::launch(path, Setup::STORY.ttl)?;
        let session = database.connect()?;
        let shared = Shared { database, session, stalled: None, booted: Vec::new() };
        Ok(OnPostgres { shared: Rc::new(RefCell::new(shared)), workers })
    }
}

impl Subject for OnPostgres {
    fn instance(&self, first: &Input) -> Result<Box<dyn Instance>, String> {
        match first {
            Input::Boot { .. } => Ok(Box::new(self.shared.clone())),
            _ => self.workers.instance(first),
        }
    }
}

impl Instance for Rc<RefCell<Shared>> {
    fn feed(&mut self, input: &Input) -> Output {
        let result = match *input {
            Input::Boot { role, ttl, .. } => self.borrow_mut().boot(role, ttl),
            Input::Request { request, .. } => self.borrow_mut().ask(request),
            // ワーカーへの入力は、ここには届かない。
            _ => Ok(Reply::Error),
        };
        match result {
            // 永続化は PostgreSQL が行うので、判定に知らせるディスクの操作はない。
            Ok(reply) => Output::Reply { reply, operations: Vec::new() },
            Err(sentence) => Output::Failed(sentence.into()),
        }
    }

    fn stall(&mut self, request: Request) {
        // 始められなければ、届いたときに初めから実行するので、そこで同じエラーが出る。
        let _ = self.borrow_mut().stall(request);
    }
}

impl Shared {
    /// `role` のサーバーが起動したことにする。起動の入力にも応答が要るので、`OK` を返す。
    fn boot(&mut self, role: Role, ttl: Ms) -> Result<Reply, String> {
        self.database.ttl = ttl;
        // 同じ役の 2 回目の起動は、再起動である。
        if self.booted.contains(&role) {
            self.database.restart()?;
            self.session = self.database.connect()?;
        }
        self.booted.push(role);
        Ok(Reply::Ok)
    }

    /// `request` を最後まで実行する。止めてあったものなら、その続きから実行する。
    fn ask(&mut self, request: Request) -> Result<Reply, String> {
        let resumed = self.stalled.take_if(|(stalled, _)| *stalled == request);
        if let Some((_, mut session)) = resumed {
            // 止まっている間に接続を切られるのも、注文の ID が重なるのも、SQL の誤りではない。
            // エラーの種類は見分けず、どれも `ERROR` の応答にする。
            return Ok(session.finish().unwrap_or(Reply::Error));
        }
        self.database.begin(&mut self.session, request)?;
        self.session.finish()
    }

    /// 在庫を書くリクエストを、書き込む文の手前まで実行する。
    /// 文と文の間で止まったアプリケーションに当たる。
    fn stall(&mut self, request: Request) -> Result<(), String> {
        // 値を持たないリクエストは、在庫を書かないので止めない。届いたときに初めから実行する。
        if request.value().is_none() {
            return Ok(());
        }
        let mut session = self.database.connect()?;
        // 行ロックを持ったまま止まったセッションは、リースでは追い出せない。
        // リースが失効してからも十分に止まっていられる長さを上限にして、サーバーに切らせる。
        let limit = 3 * self.database.ttl;
        session.run(&format!("SET idle_in_transaction_session_timeout = {limit}"))?;

        self.database.begin(&mut session, request)?;
        // `WITH` で始まる文は、中で書き込むことがあるので、その手前でも止める。
        while let Some(statement) = session.next_statement()
            && !begins_with(statement.sql(), &["UPDATE", "INSERT", "WITH"])
        {
            session.step(PATIENCE).ok_or(STUCK)?;
        }
        self.stalled = Some((request, session));
        Ok(())
    }
}
