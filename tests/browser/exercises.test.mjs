// 演習の枠線と番号。
import assert from "node:assert/strict";
import { scenarios, session } from "./lib/browser.mjs";

const book = session();
const scenario = scenarios(book);

scenario("演習には章ごとの番号があり、解答も同じ番号で並ぶ", {}, async (page) => {
  await page.goto(book.url("lease.html"));
  const exercises = await page.locator(".exercise").evaluateAll((all) =>
    all.map((one) => ({
      number: one.querySelector(".exercise-no").textContent,
      title: one.querySelector("h3").textContent,
      hash: one.querySelector('a[href^="solutions"]').hash,
    })),
  );
  assert.deepEqual(
    exercises.map(({ number }) => number),
    ["演習 2-1"],
  );
  await page.goto(book.url("solutions.html"));
  for (const { number, title, hash } of exercises)
    assert.equal(await page.locator(`${hash} > summary`).textContent(), `${number} ${title}`);
  const numbers = await page.locator("summary .exercise-no").allTextContents();
  assert.equal(
    new Set(numbers).size,
    await page.locator("main > details").count(),
    "番号のない解答か、同じ番号の解答がある",
  );
});
