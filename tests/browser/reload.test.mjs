// 書きながら読む。原稿を変えればすぐに読み直され、コードを変えればそう知らされる。
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { session } from './lib/browser.mjs';
import { save, serveCopy } from './lib/copy.mjs';

const book = session();

/* 終わりに書き足す。 */
async function append(copied, path, text) {
  await save(copied, path, await readFile(join(copied, path), 'utf8') + text);
}

test('原稿を変えると読み直され、コードを変えると通知が出る', async (t) => {
  const { copied, address } = await serveCopy(t);
  const page = await book.page(t);
  await page.goto(`${address}fencing.html`);
  const text = 'book/fencing.md';
  const original = await readFile(join(copied, text), 'utf8');

  for (let count = 1; count <= 3; count += 1) {
    const words = `書き足した文、その ${count}`;
    await save(copied, text, `${original}\n${words}。\n`);
    await page.getByText(words).waitFor();
  }

  // 文が見えても、末尾のスクリプトはまだ動いていないことがある。
  await page.waitForLoadState();
  const awaited = await page.getAttribute('head > link[rel="expect"]', 'href');
  assert.equal(await page.locator(`main ~ ${awaited}`).count(), 1, '読み直したページを、途中で描いている');

  // 書き足した文は、検索でも見つかる。
  await page.keyboard.press('/');
  await page.fill('#search-input', '書き足した文');
  await page.waitForSelector('#search-results a');
  await page.keyboard.press('Escape');

  await append(copied, 'theme/book.css', '\nh1 { letter-spacing: 3px; }\n');
  // 読み直しの途中には、見出しがまだない。
  await page.waitForFunction(() => [...document.querySelectorAll('h1')].some((heading) => getComputedStyle(heading).letterSpacing === '3px'));

  await save(copied, text, `${original}\n{{#timeline 章::ない 図}}\n`);
  await page.getByText('本をビルドし直せなかった。理由は端末にある').waitFor();
  assert.ok(await page.getByText('書き足した文、その 3').isVisible(), 'ビルドできないときに、前の本が消えた');
  await save(copied, text, original);
  await page.getByText('本をビルドし直せなかった').waitFor({ state: 'detached' });

  await append(copied, 'crates/chapters/lease/src/lib.rs', '// 変えた\n');
  await page.getByText('今のコードでの結果は cargo test -p lease で確かめる').waitFor();
  await page.goto(`${address}lease.html`);
  await page.getByText('今のコードでの結果は cargo test -p lease で確かめる').waitFor();
  await page.getByRole('button', { name: '閉じる' }).click();
  await page.getByText('のコードが変わっている').waitFor({ state: 'detached' });
});

test('聞き始める前にビルドし直しが済んでも、読み直される', async (t) => {
  const { copied, address } = await serveCopy(t);
  const [early, late] = [await book.page(t), await book.page(t)];
  let rebuilt;
  const wait = new Promise((done) => { rebuilt = done; });
  await late.route('**/__workbook/events**', async (route) => { await wait; await route.continue(); });
  for (const page of [early, late]) await page.goto(`${address}glossary.html`);

  await append(copied, 'book/glossary.md', '\n書き足した文。\n');
  // 先のページが読み直されたときには、ビルドし直しは済んでいる。
  await early.getByText('書き足した文').waitFor();
  assert.equal(await late.getByText('書き足した文').count(), 0);
  rebuilt();
  await late.getByText('書き足した文').waitFor();
  // 読み直しと横取りを終えてから、片づける。
  await late.unrouteAll({ behavior: 'wait' });
  for (const page of [early, late]) await page.goto('about:blank');
});

test('いくつ開いても読め、隠れている間の変更は、見えたときに分かる', async (t) => {
  const { copied, address } = await serveCopy(t);
  const first = await book.page(t);
  const context = first.context();
  // 画面のないブラウザでは、どのページも見えていることになるので、隠れたことにする。
  await context.addInitScript(() => {
    let hidden = false;
    Object.defineProperty(document, 'hidden', { get: () => hidden });
    window.turn = (now) => { hidden = now === 'hidden'; document.dispatchEvent(new Event('visibilitychange')); };
  });
  // ブラウザが 1 つのサーバーにつなぐのは、6 つまでである。
  for (let count = 1; count <= 8; count += 1) {
    const page = count === 1 ? first : await context.newPage();
    await page.goto(`${address}glossary.html`);
    await page.evaluate(() => window.turn('hidden'));
  }

  const last = await context.newPage();
  await last.goto(`${address}glossary.html`);
  await append(copied, 'book/glossary.md', '\n書き足した文。\n');
  await last.getByText('書き足した文').waitFor();
  assert.equal(await first.getByText('書き足した文').count(), 0);
  await first.evaluate(() => window.turn('visible'));
  await first.getByText('書き足した文').waitFor();
});
