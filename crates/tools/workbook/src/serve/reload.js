// 手元のサーバーだけが足すスクリプト。ビルドされた本には入らない。
(() => {
  const { status, version } = document.currentScript.dataset;

  const tell = (notice) => {
    if (sessionStorage.getItem("closed-notice") === notice) return;
    let toast = document.getElementById("workbook-notice");
    if (!toast) {
      toast = document.createElement("p");
      toast.id = "workbook-notice";
      toast.setAttribute("role", "status");
      toast.style.cssText =
        "position:fixed;right:1rem;bottom:1rem;z-index:1000;margin:0;" +
        "max-width:min(32em,100vw - 2rem);box-sizing:border-box;padding:.5rem 1rem;" +
        "border:1px solid #888;background:#222;color:#fff;font-size:.875rem;line-height:1.7";
      // 規則を壊したまま読み進める人の、本文を隠し続けない。閉じた通知は、ページを移っても出さない。
      const close = document.createElement("button");
      close.textContent = "閉じる";
      close.style.cssText =
        "margin-left:1em;padding:.2em .8em;border:1px solid;background:none;" +
        "color:inherit;font:inherit;cursor:pointer";
      close.onclick = () => {
        sessionStorage.setItem("closed-notice", toast.firstChild.textContent);
        toast.remove();
      };
      toast.append(document.createElement("span"), close);
      document.body.append(toast);
    }
    // 同じ文でも、書き直すとスクリーンリーダーがもう一度読む。
    if (toast.firstChild.textContent !== notice) toast.firstChild.textContent = notice;
  };

  const check = async () => {
    const now = await (await fetch(status)).json();
    if (now.version !== version) return location.reload();
    if (now.notice) return tell(now.notice);
    sessionStorage.removeItem("closed-notice");
    document.getElementById("workbook-notice")?.remove();
  };

  const follow = async () => {
    // サーバーが止まっていても、読んでいるページはそのままにして、起動し直されるのを待つ。
    if (!document.hidden) await check().catch(() => {});
    setTimeout(follow, 300);
  };
  follow();
})();
