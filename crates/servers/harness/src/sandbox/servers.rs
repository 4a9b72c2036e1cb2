//! 製品ごとの起動のし方。
//! どのサーバーも、127.0.0.1 か、サンドボックスの中の Unix ソケットだけで待ち受ける。
//!
//! 起動したかどうかは、サーバー自身の出力かファイルで判断する。
//! 先に接続して確かめると、同じポートを取った無関係のサーバーに書き込むおそれがある。

use std::collections::BTreeSet;
use std::fs::{self, Permissions};
use std::io::{self, Read as _, Write as _};
use std::net::TcpStream;
use std::os::unix::fs::{PermissionsExt as _, chown};
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use rustix::process::geteuid;

use super::environment::{ReadinessProbe, Sandbox};
use super::error::{Error, Result};

/// PostgreSQL と PgBouncer がソケットを置くディレクトリ。
/// [`Sandbox::directory`] からの相対パスである。
pub const POSTGRES_SOCKETS: &str = "postgres";
/// パスワードなしで接続できるユーザー。データベースの名前も同じである。
pub const POSTGRES_USER: &str = "postgres";
/// PostgreSQL のソケットの名前に入る番号。TCP のポートは開かない。
pub const POSTGRES_PORT: u16 = 5432;
/// PgBouncer のソケットの名前に入る番号。TCP のポートは開かない。
pub const PGBOUNCER_PORT: u16 = 6432;
/// MariaDB に付属するクライアントのオプション。クライアントは、[`Sandbox::directory`] で動かす。
pub const MARIADB_CLIENT_OPTIONS: &str =
    "--no-defaults --socket=mariadb/socket --user=root --database=test --batch --skip-column-names";
/// MySQL のソケット。[`Sandbox::directory`] からの相対パスである。
pub const MYSQL_SOCKET: &str = "mysql/socket";

/// [`Options::denies_superuser`](super::Options) のとき、PostgreSQL を初期化するユーザー。
const POSTGRES_ADMIN: &str = "admin";
/// [`POSTGRES_USER`] をふつうのユーザーとして作り、スーパーユーザーを接続できなくする文。
const POSTGRES_WITHOUT_SUPERUSER: &str = "CREATE ROLE postgres LOGIN CREATEDB;
    ALTER DATABASE postgres OWNER TO postgres; ALTER ROLE admin NOLOGIN";
/// MySQL と MariaDB の `root` に、データベース `test` の権限だけを残す文。
const MYSQL_WITHOUT_SUPERUSER: &str = "REVOKE ALL, GRANT OPTION FROM root@localhost;
    GRANT ALL ON test.* TO root@localhost;\n";

/// データベースと PgBouncer は root では起動しないので、このユーザー ID で動かす。
const NOBODY: u32 = 65534;
/// サンドボックスのパスの長さの上限(バイト)。
/// Unix ソケットのパスは、全体で 100 バイトほどまでである。
const LONGEST_PATH: usize = 78;
/// Debian の置き場所。ほかの場所にあれば、環境変数 `ZOOKEEPER_CLASSPATH` で指定する。
const ZOOKEEPER_JAR: &str = "/usr/share/java/zookeeper.jar";
/// PostgreSQL が、バージョンごとのディレクトリを作る場所。
/// 依存を持てない `track` の判定にも、同じ一覧がある。
const INSTALLATIONS: [&str; 4] =
    ["/usr/lib/postgresql", "/usr", "/opt/homebrew/opt", "/usr/local/opt"];
/// Debian にないサーバーを、`.ci/steps` がパッケージごとのディレクトリに入れる場所。
const CONDA_FORGE: &str = "/opt/conda-forge";

/// サンドボックスの中で起動できるサーバー。
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Product {
    /// [`Sandbox::start_etcd`] で起動する
    Etcd,
    /// [`Sandbox::start_zookeeper`] で起動する
    Zookeeper,
    /// [`Sandbox::start_redis`] で起動する
    Redis,
    /// [`Sandbox::start_postgres`] で起動する
    Postgres,
    /// [`Sandbox::start_pgbouncer`] で起動する
    Pgbouncer,
    /// [`Sandbox::start_mariadb`] で起動する
    Mariadb,
    /// [`Sandbox::start_mysql`] で起動する
    Mysql,
    /// [`Sandbox::start_memcached`] で起動する
    Memcached,
    /// [`Sandbox::start_consul`] で起動する
    Consul,
    /// [`Sandbox::start_kubernetes`] で起動する
    Kubernetes,
    /// [`Sandbox::start_minio`] で起動する
    Minio,
}

impl Product {
    /// `program` が見つからないときの、入れ方の案内。
    fn not_installed(self, program: String) -> Error {
        let packages = match self {
            Product::Etcd => "etcd-server",
            Product::Zookeeper => "zookeeper default-jre-headless",
            Product::Redis => "redis-server",
            Product::Postgres => "postgresql",
            Product::Pgbouncer => "pgbouncer postgresql",
            Product::Mariadb => "mariadb-server",
            Product::Memcached => "memcached",
            Product::Mysql => return Error::NotInDebian("mysql-server".to_owned()),
            // Consul は、パッケージの名前が実行ファイルと同じである。
            Product::Consul => return Error::NotInDebian(program),
            Product::Kubernetes => return Error::NotInDebian("kubernetes-server".to_owned()),
            Product::Minio => return Error::NotInDebian("minio-server".to_owned()),
        };
        Error::NotInstalled { program, packages }
    }
}

impl Sandbox {
    /// インストールされている製品の名前とバージョン。`Redis 7.0.15` の形である。
    ///
    /// # Errors
    /// インストールされていないとき、実行できないとき。
    pub fn version(&mut self, product: Product) -> Result<String> {
        let find = |program| self.command(product, program);
        // 表示する名前、実行するコマンド、バージョンを出力させる引数
        let (name, mut command, argument) = match product {
            Product::Etcd => ("etcd", self.etcd()?, "--version"),
            Product::Zookeeper => {
                ("ZooKeeper", self.java()?, "org.apache.zookeeper.version.VersionInfoMain")
            }
            Product::Redis => ("Redis", find("redis-server")?, "--version"),
            Product::Postgres => ("PostgreSQL", find("postgres")?, "-V"),
            Product::Pgbouncer => ("PgBouncer", find("pgbouncer")?, "-V"),
            Product::Mariadb => ("MariaDB", find("mariadbd")?, "-V"),
            Product::Mysql => ("MySQL", find("mysqld")?, "-V"),
            Product::Memcached => ("memcached", find("memcached")?, "-V"),
            Product::Consul => ("Consul", find("consul")?, "version"),
            Product::Kubernetes => ("kube-apiserver", find("kube-apiserver")?, "--version"),
            Product::Minio => ("MinIO", self.minio()?, "--version"),
        };
        let output = self.output(name, command.arg(argument))?;
        Ok(format!("{name} {}", version_in(&output)))
    }

    /// Redis を 1 ノード起動し、ポートを返す。
    /// `arguments` で指定しない限り、ディスクには何も書かない。
    ///
    /// # Errors
    /// インストールされていないとき、ポートを使えないとき、起動しないとき。
    pub fn start_redis(&mut self, arguments: &[&str]) -> Result<u16> {
        let mut command = self.command(Product::Redis, "redis-server")?;
        let port = self.reserve_port()?;
        let name = format!("redis-{port}");
        fs::create_dir(self.directory().join(&name))?;
        command.args(["--bind", "127.0.0.1", "--port", &port.to_string(), "--dir", &name]);
        command.args(["--save", ""]).args(arguments);
        self.launch(&name, command, ready_when_logged("Ready to accept connections"))?;
        self.wait_until_ready()?;
        Ok(port)
    }

    /// `count` ノードの etcd クラスターを起動し、ノードごとのクライアント用のポートを返す。
    ///
    /// # Errors
    /// インストールされていないとき、ポートを使えないとき、起動しないとき。
    pub fn start_etcd(&mut self, count: usize) -> Result<Vec<u16>> {
        // どのノードも、ノード間の通信用とクライアント用に、ポートを 1 つずつ使う。
        let mut reserve_ports =
            || (0..count).map(|_| self.reserve_port()).collect::<Result<Vec<_>>>();
        let peers = reserve_ports()?;
        let clients = reserve_ports()?;

        let name = |node: usize| format!("etcd-{}", node + 1);
        let url = |port: u16| format!("http://127.0.0.1:{port}");
        // どのノードにも、クラスターの全員を「名前=URL」の形で教える。
        let members: Vec<_> = (0..count).map(|it| name(it) + "=" + &url(peers[it])).collect();

        // 過半数がそろうまでは応答しないので、すべてのノードを起動してから待つ。
        for node in 0..count {
            let peer = url(peers[node]);
            let client = url(clients[node]);
            let mut command = self.etcd()?;
            command.args(["--name", &name(node), "--initial-cluster", &members.join(",")]);
            command.args(["--listen-peer-urls", &peer, "--initial-advertise-peer-urls", &peer]);
            command.args(["--listen-client-urls", &client, "--advertise-client-urls", &client]);
            self.launch(&name(node), command, ready_when_logged("ready to serve client requests"))?;
        }
        self.wait_until_ready()?;
        Ok(clients)
    }

    /// ZooKeeper を 1 ノード起動し、ポートを返す。
    /// セッションの長さは、0.4 秒から `longest_session` までを受け付ける。
    /// `jvm` は、JVM に追加で渡すオプションである。
    ///
    /// # Errors
    /// インストールされていないとき、ポートを使えないとき、起動しないとき。
    pub fn start_zookeeper(&mut self, longest_session: Duration, jvm: &[&str]) -> Result<u16> {
        let mut command = self.java()?;
        let port = self.reserve_port()?;
        // セッションの長さの下限は、`tickTime`(ミリ秒)の 2 倍になる。
        let config = format!(
            "dataDir=zookeeper\nclientPortAddress=127.0.0.1\nclientPort={port}\ntickTime=200\n\
             maxSessionTimeout={}\nmaxClientCnxns=0\nadmin.enableServer=false\n",
            longest_session.as_millis()
        );
        fs::write(self.directory().join("zoo.cfg"), config)?;
        command.args(jvm).args(["org.apache.zookeeper.server.ZooKeeperServerMain", "./zoo.cfg"]);

        // Debian の ZooKeeper はログを出さないが、最初のスナップショットは、
        // ポートを開いたあとで書く。
        let snapshot = self.directory().join("zookeeper/version-2/snapshot.0");
        // 接続や応答のエラーは、まだ起動していないものとして扱う。
        let probe = move |_: &str| snapshot.exists() && zookeeper_serves(port).unwrap_or(false);
        self.launch("ZooKeeper", command, Box::new(probe))?;
        self.wait_until_ready()?;
        Ok(port)
    }

    /// PostgreSQL を起動する。接続先は、[`POSTGRES_SOCKETS`] の [`POSTGRES_PORT`] である。
    ///
    /// # Errors
    /// インストールされていないとき、`TMPDIR` にソケットを置けないとき、起動しないとき。
    pub fn start_postgres(&mut self) -> Result<()> {
        self.create_socket_directory(POSTGRES_SOCKETS)?;

        // データのディレクトリを初期化する。パスワードなしで接続できるようにする(`-A trust`)。
        // `cleanup.rs` が `postgres/*/postmaster.pid` を探すので、`postgres` の直下に置く。
        let data = "postgres/data";
        let mut initdb = unprivileged(self.command(Product::Postgres, "initdb")?);
        let superuser = if self.options.denies_superuser { POSTGRES_ADMIN } else { POSTGRES_USER };
        initdb.args(["-D", data, "-U", superuser, "-A", "trust", "-E", "UTF8"]);
        self.output("initdb", initdb.args(["--no-sync", "--no-locale", "--no-clean"]))?;

        // 速くするために、fsync を止める。
        // コマンドラインに書くと、時間を測るときに ALTER SYSTEM で戻せない。
        fs::write(self.directory().join(data).join("postgresql.auto.conf"), "fsync = off\n")?;
        self.launch_postgres("PostgreSQL", data, POSTGRES_PORT)?;

        if self.options.denies_superuser {
            let mut psql = self.command(Product::Postgres, "psql")?;
            psql.args(["-X", "-U", superuser, "-d", "postgres", "-c", POSTGRES_WITHOUT_SUPERUSER]);
            psql.arg("-h").arg(self.directory().join(POSTGRES_SOCKETS));
            self.output("psql", &mut psql)?;
        }
        Ok(())
    }

    /// 起動済みの PostgreSQL をコピーし、非同期のレプリカとして起動する。
    /// 接続先は、[`POSTGRES_SOCKETS`] の `port` である。
    ///
    /// # Errors
    /// コピーできないとき、起動しないとき。
    pub fn start_postgres_replica(&mut self, port: u16) -> Result<()> {
        let data = "postgres/replica";
        let mut backup = unprivileged(self.command(Product::Postgres, "pg_basebackup")?);
        // `-R` は、コピーをレプリカとして起動するための設定を書かせる。
        backup.args(["-D", data, "-U", POSTGRES_USER, "-R", "--checkpoint=fast", "--no-sync"]);
        backup.arg("-h").arg(self.directory().join(POSTGRES_SOCKETS));
        self.output("pg_basebackup", &mut backup)?;
        self.launch_postgres("PostgreSQL のレプリカ", data, port)
    }

    /// ディレクトリ `data` の PostgreSQL を起動し、接続を受け付けるまで待つ。
    fn launch_postgres(&mut self, name: &str, data: &str, port: u16) -> Result<()> {
        let mut command = unprivileged(self.command(Product::Postgres, "postgres")?);
        // `-h` が空なら TCP では待ち受けず、`-k` のディレクトリのソケットだけを使う。
        command.args(["-D", data, "-h", "", "-p", &port.to_string()]);
        command.arg("-k").arg(self.directory().join(POSTGRES_SOCKETS));
        // 動的な共有メモリをデータのディレクトリに置き、サンドボックスと一緒に消えるようにする。
        command.args(["-c", "dynamic_shared_memory_type=mmap"]);
        self.launch(name, command, ready_when_logged("ready to accept"))?;
        self.wait_until_ready()
    }

    /// 起動済みの PostgreSQL の前に、トランザクション単位でプールする PgBouncer を置く。
    /// 接続先は、[`POSTGRES_SOCKETS`] の [`PGBOUNCER_PORT`] である。
    ///
    /// # Errors
    /// インストールされていないとき、起動しないとき。
    pub fn start_pgbouncer(&mut self) -> Result<()> {
        let sockets = self.directory().join(POSTGRES_SOCKETS);
        let file = sockets.join("pgbouncer.ini");
        let sockets = sockets.display();
        let config = format!(
            "[databases]\n\
             {POSTGRES_USER} = host='{sockets}' port={POSTGRES_PORT} user={POSTGRES_USER}\n\
             [pgbouncer]\npool_mode = transaction\nauth_type = any\n\
             admin_users = {POSTGRES_USER}\n\
             listen_port = {PGBOUNCER_PORT}\nunix_socket_dir = {sockets}\n"
        );
        write_readable(&file, &config)?;

        let mut command = unprivileged(self.command(Product::Pgbouncer, "pgbouncer")?);
        command.arg(file);
        self.launch("PgBouncer", command, ready_when_logged("process up"))?;
        self.wait_until_ready()
    }

    /// 空のデータベース `test` を持つ MariaDB を起動する。
    ///
    /// # Errors
    /// インストールされていないとき、`TMPDIR` にソケットを置けないとき、起動しないとき。
    pub fn start_mariadb(&mut self) -> Result<()> {
        let directory = self.create_socket_directory("mariadb")?.display().to_string();
        // MariaDB は起動するときに、tmpdir にある一時テーブルを、ほかのサーバーのものまで消す。
        let temporary = format!("--tmpdir={directory}");
        let data = format!("--datadir={directory}/data");
        let options = ["--no-defaults", &data, &temporary, "--innodb-log-file-size=4M"];

        // データのディレクトリを初期化する。root には、パスワードなしで接続できるようにする。
        let mut install = unprivileged(self.command(Product::Mariadb, "mariadb-install-db")?);
        install.args(options).arg("--auth-root-authentication-method=normal");
        self.output("mariadb-install-db", &mut install)?;

        let mut command = unprivileged(self.command(Product::Mariadb, "mariadbd")?);
        command.args(options).args(["--skip-networking", &format!("--socket={directory}/socket")]);
        // 新しいバージョンでも、本文の述べる 10.11 の既定にそろえる。
        command.arg("--loose-innodb-snapshot-isolation=OFF");
        self.launch("MariaDB", command, ready_when_logged("ready for connections"))?;
        self.wait_until_ready()?;

        if self.options.denies_superuser {
            self.execute_on_mariadb(MYSQL_WITHOUT_SUPERUSER)?;
        }
        Ok(())
    }

    /// MariaDB に付属するクライアントから、新しい接続で `sql` を実行し、結果の行を返す。
    /// カラムはタブで区切られる。
    ///
    /// # Errors
    /// どれかの文が失敗したとき。
    pub fn execute_on_mariadb(&mut self, sql: &str) -> Result<Vec<String>> {
        let mut client = self.command(Product::Mariadb, "mariadb")?;
        client.args(MARIADB_CLIENT_OPTIONS.split(' ')).arg(format!("--execute={sql}"));
        Ok(self.output("mariadb-client", &mut client)?.lines().map(str::to_owned).collect())
    }

    /// 空のデータベース `test` を持つ MySQL を起動する。
    /// 接続先は [`MYSQL_SOCKET`] で、`root` にパスワードはない。
    ///
    /// # Errors
    /// インストールされていないとき、`TMPDIR` にソケットを置けないとき、起動しないとき。
    pub fn start_mysql(&mut self) -> Result<()> {
        let directory = self.create_socket_directory("mysql")?.display().to_string();
        let temporary = format!("--tmpdir={directory}");
        let data = format!("--datadir={directory}/data");
        let options = ["--no-defaults", &data, &temporary, "--innodb-redo-log-capacity=8M"];

        // データのディレクトリを初期化する。MySQL は `test` を作らないので、そのときに作らせる。
        let setup = format!("{directory}/setup.sql");
        let denial = if self.options.denies_superuser { MYSQL_WITHOUT_SUPERUSER } else { "" };
        write_readable(Path::new(&setup), &format!("CREATE DATABASE test;\n{denial}"))?;
        let mut initialize = unprivileged(self.command(Product::Mysql, "mysqld")?);
        initialize.args(options).args(["--initialize-insecure", &format!("--init-file={setup}")]);
        self.output("mysqld", &mut initialize)?;

        let mut command = unprivileged(self.command(Product::Mysql, "mysqld")?);
        command.args(options).args(["--skip-networking", "--mysqlx=OFF"]);
        command.arg(format!("--socket={directory}/socket"));
        self.launch("MySQL", command, ready_when_logged("ready for connections"))?;
        self.wait_until_ready()
    }

    /// memcached を起動し、ポートを返す。
    ///
    /// # Errors
    /// インストールされていないとき、ポートを使えないとき、起動しないとき。
    pub fn start_memcached(&mut self) -> Result<u16> {
        let mut command = self.command(Product::Memcached, "memcached")?;
        let port = self.reserve_port()?;
        // `-U 0` で UDP を止める。`-u` は、root で起動したときにだけ働く。
        command.args(["-l", "127.0.0.1", "-p", &port.to_string(), "-U", "0", "-u", "nobody"]);
        // ワーカースレッドは 1 つにする。`-vv` がないと、ポートを開いても何も出力しない。
        command.args(["-t", "1", "-vv"]);
        self.launch("memcached", command, ready_when_logged("server listening"))?;
        self.wait_until_ready()?;
        Ok(port)
    }

    /// Consul のサーバーを 1 ノード起動し、HTTP のポートを返す。
    /// セッションの TTL は、1 秒から受け付ける。
    ///
    /// # Errors
    /// インストールされていないとき、ポートを使えないとき、起動しないとき。
    pub fn start_consul(&mut self) -> Result<u16> {
        let mut command = self.command(Product::Consul, "consul")?;
        let http = self.reserve_port()?;
        let rpc = self.reserve_port()?;
        let gossip = self.reserve_port_for_udp()?;
        let config = serde_json::json!({
            "server": true,
            "bootstrap": true,
            "node_name": "consul",
            "data_dir": "consul",
            "bind_addr": "127.0.0.1",
            "client_addr": "127.0.0.1",
            // -1 は、そのポートを開かないという指定である。
            "ports": { "http": http, "server": rpc, "serf_lan": gossip, "serf_wan": -1, "dns": -1 },
            "session_ttl_min": "1s",
            "disable_update_check": true,
            // 既定では、リーダーになるまでに 5 秒から 10 秒かかる。
            "performance": { "raft_multiplier": 1 },
            // クライアントは、どれも 127.0.0.1 から接続する。
            "limits": { "http_max_conns_per_client": 10_000 },
        });
        fs::write(self.directory().join("consul.json"), config.to_string())?;
        command.args(["agent", "-config-file=consul.json"]);

        // 接続や応答のエラーは、まだ起動していないものとして扱う。
        let probe = move |log: &str| {
            log.contains("Consul agent running") && consul_serves(http).unwrap_or(false)
        };
        self.launch("Consul", command, Box::new(probe))?;
        self.wait_until_ready()?;
        Ok(http)
    }

    /// etcd と Kubernetes の API サーバーを起動し、kubeconfig のパスを返す。
    /// ノードやコントローラーはない。
    ///
    /// 名前空間 `default` ができるのは、戻った少しあとである。
    ///
    /// # Errors
    /// インストールされていないとき、ポートを使えないとき、起動しないとき。
    pub fn start_kubernetes(&mut self) -> Result<PathBuf> {
        let mut command = self.command(Product::Kubernetes, "kube-apiserver")?;
        let etcd = self.start_etcd(1)?[0];
        let port = self.reserve_port()?;

        // カラムは、トークン、ユーザー名、ユーザー ID、グループの順である。
        fs::write(self.directory().join("tokens.csv"), "sandbox,sandbox,sandbox,system:masters\n")?;

        command.arg(format!("--etcd-servers=http://127.0.0.1:{etcd}"));
        command.args(["--bind-address=127.0.0.1", &format!("--secure-port={port}")]);
        // ループバックのアドレスは Endpoints に登録できないので、登録そのものを止める。
        command.args(["--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none"]);
        command.args(["--token-auth-file=tokens.csv", "--service-cluster-ip-range=10.0.0.0/24"]);
        command.arg("--authorization-mode=RBAC");
        // サービスアカウントは使わないが、署名する鍵の指定は省けない。
        // サーバーが自分で作る TLS の鍵で代用する。
        command.args(["--cert-dir=certs", "--service-account-issuer=sandbox"]);
        command.arg("--service-account-key-file=certs/apiserver.key");
        command.arg("--service-account-signing-key-file=certs/apiserver.key");

        self.launch("kube-apiserver", command, ready_when_logged("Serving securely on"))?;
        self.wait_until_ready()?;
        self.write_kubeconfig(port)
    }

    /// `port` の API サーバーに管理者として接続する kubeconfig を書き、そのパスを返す。
    fn write_kubeconfig(&self, port: u16) -> Result<PathBuf> {
        let server = format!("https://127.0.0.1:{port}");
        let cluster =
            serde_json::json!({ "server": server, "certificate-authority": "certs/apiserver.crt" });
        let config = serde_json::json!({
            "clusters": [{ "name": "it", "cluster": cluster }],
            "users": [{ "name": "it", "user": { "token": "sandbox" } }],
            "contexts": [{ "name": "it", "context": { "cluster": "it", "user": "it" } }],
            "current-context": "it",
        });
        let path = self.directory().join("kubeconfig");
        fs::write(&path, config.to_string())?;
        Ok(path)
    }

    /// MinIO を 1 ノード起動し、ポートを返す。
    /// アクセスキーもシークレットキーも、既定の `minioadmin` である。
    ///
    /// # Errors
    /// インストールされていないとき、ポートを使えないとき、起動しないとき。
    pub fn start_minio(&mut self) -> Result<u16> {
        let mut command = self.minio()?;
        let port = self.reserve_port()?;
        command.args(["server", "minio", "--address", &format!("127.0.0.1:{port}")]);
        self.launch("MinIO", command, ready_when_logged("API: http"))?;
        self.wait_until_ready()?;
        Ok(port)
    }

    /// サンドボックスの外に触れないように設定した、MinIO のコマンド。
    fn minio(&self) -> Result<Command> {
        let mut command = self.command(Product::Minio, "minio")?;
        // 既定では、ホームディレクトリに書き込み、新しいバージョンを外へ問い合わせ、
        // 管理画面のポートを開く。
        command.env("HOME", self.directory()).env("MINIO_UPDATE", "off");
        command.env("MINIO_BROWSER", "off");
        Ok(command)
    }

    /// `product` の実行ファイル `program` を探し、起動するコマンドにする。
    fn command(&self, product: Product, program: &str) -> Result<Command> {
        let directories = self.options.from.clone().map_or_else(search_path, |from| vec![from]);
        // MySQL を探すときは、同じ名前で置かれた MariaDB を飛ばす。
        let is_wanted = |it: &PathBuf| match product {
            Product::Mysql => it.is_file() && !is_mariadb(it),
            // Homebrew の libpq には、サーバーがないのに initdb がある。
            Product::Postgres => it.is_file() && it.with_file_name("postgres").is_file(),
            _ => it.is_file(),
        };
        let found = directories.iter().map(|it| it.join(program)).find(is_wanted);
        let path = found.ok_or_else(|| product.not_installed(program.to_owned()))?;

        // サーバーはサンドボックスの中で動かすので、相対パスのままでは見つからなくなる。
        let mut command = Command::new(std::path::absolute(path)?);
        // 読者の環境変数には、本番のサーバーの設定が入っていることもある。
        command.env_clear().env("PATH", std::env::var_os("PATH").unwrap_or_default());
        command.env("LC_CTYPE", "C.UTF-8");
        // macOS の PostgreSQL と Redis は、使えるロケールが決まらないと起動しない。
        if matches!(product, Product::Postgres | Product::Redis) {
            command.env("LC_ALL", "C");
        }
        Ok(command)
    }

    /// etcd のコマンド。
    fn etcd(&self) -> Result<Command> {
        let mut command = self.command(Product::Etcd, "etcd")?;
        if cfg!(target_arch = "aarch64") {
            // 3.4 は、これがないと起動しない。
            command.env("ETCD_UNSUPPORTED_ARCH", "arm64");
        }
        Ok(command)
    }

    /// ZooKeeper をクラスパスに入れた、`java` のコマンド。
    fn java(&self) -> Result<Command> {
        let mut command = self.command(Product::Zookeeper, "java")?;
        let classes = match std::env::var_os("ZOOKEEPER_CLASSPATH") {
            Some(classes) => classes,
            None if Path::new(ZOOKEEPER_JAR).exists() => ZOOKEEPER_JAR.into(),
            None => return Err(Product::Zookeeper.not_installed(ZOOKEEPER_JAR.to_owned())),
        };
        // JVM の統計のファイルは、サンドボックスの外に残るので作らせない。
        command.args(["-XX:-UsePerfData", "-XX:TieredStopAtLevel=1", "-Xmx128m"]);
        command.arg("-cp").arg(classes);
        Ok(command)
    }

    /// サンドボックスの中に、データベースのユーザーだけが使えるディレクトリ `name` を作る。
    /// サンドボックスがソケットを置けない場所にあれば、[`Error::BadDirectory`] になる。
    fn create_socket_directory(&self, name: &str) -> Result<PathBuf> {
        if !self.can_hold_sockets() {
            return Err(Error::BadDirectory);
        }

        let sockets = self.directory().join(name);
        fs::create_dir(&sockets)?;
        fs::set_permissions(&sockets, Permissions::from_mode(0o700))?;
        if geteuid().is_root() {
            // `NOBODY` が、サンドボックスを通り抜けて、このディレクトリだけを使えるようにする。
            fs::set_permissions(self.directory(), Permissions::from_mode(0o711))?;
            chown(&sockets, Some(NOBODY), Some(NOBODY))?;
        }
        Ok(sockets)
    }

    /// サンドボックスが、データベースのソケットを置ける場所にあるか。
    fn can_hold_sockets(&self) -> bool {
        // root なら、データベースは別のユーザーで動くので、
        // 親のディレクトリを誰でも通れなければならない。
        // モードの最下位のビットが、その他のユーザーの通る権限である。
        let is_open = |dir: &Path| dir.metadata().is_ok_and(|it| it.permissions().mode() & 1 == 1);
        let is_reachable =
            !geteuid().is_root() || self.directory().ancestors().skip(1).all(is_open);
        // パスは設定ファイルやオプションに埋めるので、区切りや引用符になる文字は使えない。
        let path = self.directory().to_string_lossy();
        is_reachable && path.len() <= LONGEST_PATH && !path.contains([',', '\'', '"', '\n'])
    }
}

/// 製品の出力の中の、最初のバージョン番号。見つからなければ `?`。
fn version_in(output: &str) -> &str {
    // MinIO のバージョンは、RELEASE.2025-01-20T14-49-07Z のような日時である。
    if let Some((_, release)) = output.split_once("RELEASE.")
        && let Some((date, _)) = release.split_once('T')
    {
        return date;
    }
    // 数字とピリオドの並びのうち、途中にピリオドのあるものを探す。
    let mut words = output.split(|it: char| !it.is_ascii_digit() && it != '.');
    words.find(|word| word.trim_matches('.').contains('.')).unwrap_or("?")
}

/// `program` の実体は MariaDB か。リンクをたどれなければ、違うものとする。
/// MariaDB は、`mysqld` と `mysql` という名前で、自分の実行ファイルへのリンクを置く。
fn is_mariadb(program: &Path) -> bool {
    let real = fs::canonicalize(program).unwrap_or_default();
    real.file_name().is_some_and(|it| it.to_string_lossy().starts_with("mariadb"))
}

/// 出力に `line` が現れたら、起動したとみなす。
fn ready_when_logged(line: &'static str) -> ReadinessProbe {
    Box::new(move |log| log.contains(line))
}

/// ZooKeeper がリクエストを処理できるかを、管理コマンド `srvr` で尋ねる。
/// 起動の途中で受け付けた接続には応答しないことがあるので、短い時間で見切る。
fn zookeeper_serves(port: u16) -> io::Result<bool> {
    Ok(ask(port, "srvr")?.contains("Mode: "))
}

/// Consul がセッションを作れるか。
/// 作れるのは、リーダーが決まり、ノードのヘルスチェックが通ってからである。
fn consul_serves(port: u16) -> io::Result<bool> {
    Ok(ask(port, "GET /v1/health/node/consul?consistent HTTP/1.0\r\n\r\n")?.contains("passing"))
}

/// `port` に `request` を送り、サーバーが接続を閉じるまでの応答を返す。
fn ask(port: u16, request: &str) -> io::Result<String> {
    let mut stream = TcpStream::connect(("127.0.0.1", port))?;
    stream.set_read_timeout(Some(Duration::from_secs(1)))?;
    stream.write_all(request.as_bytes())?;
    let mut response = String::new();
    stream.read_to_string(&mut response)?;
    Ok(response)
}

/// ファイルを書き、umask によらず、[`NOBODY`] でも読めるようにする。
fn write_readable(path: &Path, text: &str) -> io::Result<()> {
    fs::write(path, text)?;
    fs::set_permissions(path, Permissions::from_mode(0o644))
}

/// root で動いているなら、`command` を [`NOBODY`] で動かす。
fn unprivileged(mut command: Command) -> Command {
    if geteuid().is_root() {
        command.uid(NOBODY).gid(NOBODY);
    }
    command
}

/// サーバーの実行ファイルを探すディレクトリを、探す順に返す。最初は PATH である。
///
/// Debian や Homebrew は PostgreSQL などを一般ユーザーの PATH の外に置くので、そこも探す。
/// 最後に conda-forge の置き場所を探す。
#[must_use]
pub fn search_path() -> Vec<PathBuf> {
    let path = std::env::var_os("PATH").unwrap_or_default();
    // Homebrew の置き場所にはすべてのパッケージが並ぶが、PATH に入らないのは PostgreSQL である。
    let postgres = INSTALLATIONS.into_iter().flat_map(bins_under);
    let postgres = postgres.filter(|it| it.join("postgres").exists());
    let elsewhere = postgres.chain([PathBuf::from("/usr/sbin")]);
    std::env::split_paths(&path).chain(elsewhere).chain(bins_under(CONDA_FORGE)).collect()
}

/// `parent/*/bin` を名前の降順に並べる。PostgreSQL の 10 以降なら、新しいものが先になる。
fn bins_under(parent: &str) -> impl Iterator<Item = PathBuf> {
    // ないディレクトリや読めない項目は、インストールされていないものとして飛ばす。
    let children = fs::read_dir(parent).into_iter().flatten().flatten();
    let sorted: BTreeSet<_> = children.map(|it| it.path().join("bin")).collect();
    sorted.into_iter().rev()
}
