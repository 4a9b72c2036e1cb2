/* 離れたところにある図、表、用語の説明、文献を、リンクの隣に小さく見せる。マウスを重ねるか、鍵で焦点を移して少し待つと出る。 */
"use strict";
{
  const main = document.getElementById("content");
  const WAIT = 350;
  const card = document.createElement("div");
  card.className = "peek";
  /* 読み上げでは、リンクの言葉で足りる。飛んだ先にも、同じものがある。 */
  card.ariaHidden = "true";
  let timer;
  let asked = null;
  const close = () => {
    clearTimeout(timer);
    card.remove();
    asked = null;
  };

  /* ほかのページは、一度だけ読む。ファイルとして開いたときは、読めない。 */
  const read = new Map([[location.pathname, document]]);
  async function load({ href, pathname }) {
    if (!read.has(pathname))
      read.set(
        pathname,
        fetch(href)
          .then((page) => page.text())
          .then((text) => new DOMParser().parseFromString(text, "text/html")),
      );
    return read.get(pathname);
  }

  /* 見せるもののコピー。動かす部品と、重なる id は除く。 */
  function copy(page, hash) {
    const target = page.getElementById(decodeURIComponent(hash.slice(1)).replace(/:.*/, ""));
    const whole = target?.closest("figure") ?? target?.closest("p, li, tr");
    const { top, bottom } = whole?.getBoundingClientRect() ?? {};
    const isSeen = page === document && bottom > 0 && top < innerHeight;
    if (!whole || isSeen) return null;
    const made = document.importNode(whole, true);
    for (const part of made.querySelectorAll(
      ".pl, .tl-tools, .frames, .tl-forms ~ .tl-forms, details, button, fieldset, label, script, .head[hidden]",
    ))
      part.remove();
    for (const part of [made, ...made.querySelectorAll("[id], [tabindex], [hidden], a")]) {
      for (const name of ["id", "tabindex", "hidden", "href"]) part.removeAttribute(name);
    }
    if (!made.matches("tr")) return made;
    const row = document.createElement("p");
    row.append(...[...made.cells].flatMap(({ childNodes }) => [...childNodes, " "]));
    return row;
  }

  async function show(link) {
    const made = await load(link).then(
      (page) => copy(page, link.hash),
      () => null,
    );
    /* 読む間に、離れていることがある。 */
    if (!made || asked !== link) return;
    card.replaceChildren(made);
    document.body.append(card);
    /* 上の帯とリンクの間か、リンクの下の、広いほうに収める。 */
    const at = [...link.getClientRects()].at(-1);
    const bar = document.querySelector(".bar").offsetHeight;
    const [above, below] = [at.top - bar, innerHeight - at.bottom];
    card.style.maxHeight = `${Math.floor(Math.max(above, below))}px`;
    card.style.left = `${Math.max(8, Math.min(at.left, document.documentElement.clientWidth - card.offsetWidth - 8))}px`;
    card.style.top = `${below >= Math.min(card.offsetHeight, above) ? at.bottom : at.top - card.offsetHeight}px`;
  }

  const ask = ({ target }) => {
    const link = target.closest?.('a[href*="#"]:not(.fig-no, .at, .header)');
    if ((link === asked && link) || card.contains(target)) return clearTimeout(timer);
    const isReadable =
      link &&
      (link.pathname === location.pathname ||
        (link.host === location.host && location.protocol !== "file:"));
    if (!isReadable) return;
    close();
    asked = link;
    timer = setTimeout(show, WAIT, link);
  };
  /* 小窓まで動かす間は、残しておく。 */
  const leave = ({ relatedTarget: next }) => {
    clearTimeout(timer);
    if (!card.contains(next) && !asked?.contains(next)) timer = setTimeout(close, WAIT);
  };
  main.addEventListener("pointerover", (event) => {
    if (event.pointerType === "mouse") ask(event);
  });
  main.addEventListener("pointerout", leave);
  card.addEventListener("pointerover", ask);
  card.addEventListener("pointerout", leave);
  main.addEventListener("focusin", (event) => {
    if (event.target.matches(":focus-visible")) ask(event);
  });
  main.addEventListener("focusout", close);
  main.addEventListener("click", close);
  /* 焦点を移すと、そこまで送られる。止まってから出す。 */
  addEventListener(
    "scroll",
    () => {
      if (!asked) return;
      card.remove();
      clearTimeout(timer);
      timer = setTimeout(show, WAIT, asked);
    },
    { passive: true },
  );
  document.addEventListener(
    "keydown",
    (event) => {
      if (event.key !== "Escape" || !card.isConnected) return;
      event.stopImmediatePropagation();
      close();
    },
    true,
  );
}
