// 拒否されたら undefined か false を返し、成否が不明なら例外を投げる。
import { randomUUID } from 'node:crypto';
import type mysql from 'mysql2/promise';
import type pg from 'pg';

type Row = Record<string, string | number>;
export type Db = (sql: string, args: (string | number)[]) =>
  Promise<{ count?: number | null; row?: Row }>;

export const onPostgres = (db: pg.Pool | pg.ClientBase): Db => async (sql, args) => {
  const { rowCount, rows } = await db.query(sql, args);
  return { count: rowCount, row: rows[0] };
};

export const onMysql = (db: mysql.Connection): Db => async (sql, args) => {
  const [result] = await db.query(sql, args);
  return Array.isArray(result)
    ? { row: result[0] as Row | undefined }
    : { count: result.affectedRows };
};

export type Lease = { name: string; holder: string; token: number };

/** text には、lease.sql の中身を渡す。 */
export function createLeases(db: Db, text: string) {
  const named = text.matchAll(/-- name: (\w+).*\s+([^;]+)/g);
  const sql = Object.fromEntries([...named].map((m) => [m[1], m[2]]));
  return {
    async acquire(name: string, ttlMs: number): Promise<Lease | undefined> {
      const holder = randomUUID();
      if (!(await db(sql.acquire, [holder, ttlMs, name])).count) return;
      const { row } = await db(sql.token, [name, holder]);
      return row && { name, holder, token: Number(row.token) };
    },
    async renew({ name, holder }: Lease, ttlMs: number) {
      return (await db(sql.renew, [ttlMs, name, holder])).count === 1;
    },
    async release({ name, holder }: Lease) {
      return (await db(sql.release, [name, holder])).count === 1;
    },
    async read({ token }: Lease, sku: string) {
      await db(sql.register, [token, sku]);
      const { row } = await db(sql.read, [sku, token]);
      return row && Number(row.stock);
    },
    async write({ token }: Lease, sku: string, stock: number) {
      return (await db(sql.write, [stock, sku, token])).count === 1;
    },
  };
}
