import assert from "node:assert/strict";

const WAIT = 5_000; // このミリ秒だけ進まなければ、相手を待っているとみなす
const LIMIT = 30_000;
const nextToPause: (() => Promise<void>)[] = [];

/** 起動したばかりのワーカーを、1 回だけ止める。 */
export async function pause() {
  await nextToPause.pop()?.();
}

/** events のうち最初に起きたもの。ms ミリ秒で起きなければ、"waiting" になる。 */
function firstOf(ms: number, ...events: Promise<string>[]) {
  const late = Promise.withResolvers<string>();
  const timer = setTimeout(late.resolve, ms, "waiting");
  return Promise.race([...events, late.promise]).finally(() => clearTimeout(timer));
}

export async function start(work: () => Promise<unknown>) {
  const paused = Promise.withResolvers<string>();
  const resumed = Promise.withResolvers<void>();
  nextToPause[0] = () => {
    paused.resolve("paused");
    return resumed.promise;
  };
  const done = work().then(
    () => "done",
    (cause) => Promise.reject(new Error("想定外のエラー", { cause })),
  );
  const state = await firstOf(WAIT, paused.promise, done);
  nextToPause.pop();
  return {
    isPaused: state === "paused",
    async resume() {
      resumed.resolve();
      await firstOf(WAIT, done);
    },
    async finish() {
      assert.equal(await firstOf(LIMIT, done), "done", "ワーカーが終わらない");
    },
  };
}
