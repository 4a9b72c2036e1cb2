// 本がビルドし直されたらページを読み直し、サーバーからの通知を見せる。
// 手元のサーバーだけが足し、ビルドした本には入らない。
"use strict";
{
  // 状態を尋ねるアドレスと、このページのバージョン。http.rs が script 要素に書く。
  const { status: statusUrl, version } = document.currentScript.dataset;
  /** サーバーに尋ねる間隔。単位はミリ秒。 */
  const INTERVAL = 300;
  /**
   * 読者が閉じた通知を覚えるキー。
   * ビルドできないまま読み進める人の本文を、ページを移るたびに隠さないようにする。
   */
  const CLOSED_KEY = "closed-notice";

  // 通知は、ページの右下に出す。本の CSS に頼らないように、見た目もここで決める。
  const message = document.createElement("span");
  const close = document.createElement("button");
  close.textContent = "閉じる";
  close.style.cssText = `margin-left: 1em; padding: 0.2em 0.8em; border: 1px solid;
    background: none; color: inherit; font: inherit; cursor: pointer`;
  const toast = document.createElement("p");
  toast.role = "status";
  toast.style.cssText = `position: fixed; right: 1rem; bottom: 1rem; z-index: 1000; margin: 0;
    max-width: min(32em, 100vw - 2rem); box-sizing: border-box; padding: 0.5rem 1rem;
    border: 1px solid #888; background: #222; color: #fff; font-size: 0.875rem; line-height: 1.7`;
  toast.append(message, close);

  close.addEventListener("click", () => {
    sessionStorage.setItem(CLOSED_KEY, message.textContent);
    toast.remove();
  });

  /** 通知 `notice` を見せる。なければ、出ている通知を消し、閉じた記録も捨てる。 */
  function showNotice(notice) {
    if (!notice) {
      sessionStorage.removeItem(CLOSED_KEY);
      toast.remove();
      return;
    }
    if (sessionStorage.getItem(CLOSED_KEY) === notice) return;
    if (!toast.isConnected) document.body.append(toast);
    // 同じ文でも、書き直すとスクリーンリーダーがもう一度読む。
    if (message.textContent !== notice) message.textContent = notice;
  }

  /** サーバーに状態を尋ね、本が新しくなっていれば読み直す。 */
  async function check() {
    const response = await fetch(statusUrl);
    const latest = await response.json();
    if (latest.version === version) showNotice(latest.notice);
    else location.reload();
  }

  /** タブが見えている間、`check` を繰り返す。 */
  async function poll() {
    // サーバーが止まっていても、読んでいるページはそのままにして、起動し直されるのを待つ。
    if (!document.hidden) await check().catch(() => {});
    setTimeout(poll, INTERVAL);
  }
  poll();
}
