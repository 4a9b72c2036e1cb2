// lockcheck のアダプター。引数は、SQL のディレクトリ。
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { createLeases, onMysql, onPostgres, type Lease } from './lease.js';

const [dir, env] = [process.argv[2], process.env];
const [name, ttlMs] = [env.LOCK_NAME!, Number(env.LOCK_TTL_MS)];
const file = (name: string) => readFileSync(`${dir}/${name}`, 'utf8');

async function connect() {
  if (dir.endsWith('mysql')) {
    const { createPool } = await import('mysql2/promise');
    return onMysql(createPool(`mysql://root@${env.LOCK_ADDRS}/test`));
  }
  const { Pool } = await import('pg');
  const connectionString = `postgres://postgres@${env.LOCK_ADDRS}/postgres`;
  // 使っていない接続が切れたときのエラーを受けないと、プロセスが落ちる。
  return onPostgres(new Pool({ connectionString }).on('error', console.error));
}

const db = await connect();
const schema = file('schema.sql').replaceAll('demo', name);
for (const statement of schema.split(';').slice(0, -1)) {
  // 同時の CREATE TABLE は、片方が失敗する。
  await db(statement, []).catch(() => db(statement, []));
}
const leases = createLeases(db, file('lease.sql'));
let lease: Lease | undefined;

async function run(op: string, value: number): Promise<boolean | object> {
  if (op === 'acquire') {
    const next = await leases.acquire(name, ttlMs);
    lease = next ?? lease;
    return next ? { token: String(next.token) } : false;
  }
  if (!lease) return false;
  if (op === 'renew') return leases.renew(lease, ttlMs);
  if (op === 'release') return leases.release(lease);
  if (op === 'write') return leases.write(lease, name, value);
  const stock = await leases.read(lease, name);
  return stock !== undefined && { value: stock };
}

const say = (line: object) => console.log(JSON.stringify(line));
say({ ev: 'ready', v: 1, kind: 'lease', can: ['renew', 'read', 'write'] });
for await (const line of createInterface({ input: process.stdin })) {
  const { id, op, value } = JSON.parse(line);
  await run(op, value).then(
    (result) => say({ id, r: result ? 'yes' : 'no', ...Object(result) }),
    (error) => say({ id, r: 'unknown', msg: String(error) }),
  );
}
process.exit();
