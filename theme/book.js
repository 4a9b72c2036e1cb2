/* 目次の開閉、今いるところと読んだ記録、配色、コードのコピー、タブ、←/→ でのページめくり。 */
"use strict";
{
  const [toc, toggle, main] = ["toc", "toc-toggle", "content"].map((id) =>
    document.getElementById(id),
  );
  const make = (tag, properties = {}, ...children) => {
    const element = Object.assign(document.createElement(tag), properties);
    element.append(...children);
    return element;
  };
  const said = make("p", { className: "visually-hidden", role: "status" });
  const list = toc.querySelector(".toc-list");
  const pages = [...list.querySelectorAll("a")];
  const page = list.querySelector('[aria-current="page"]');

  /* 目次の今のページの下に、見出しを並べる。 */
  const headings =
    page && !main.querySelector(".cover") ? [...main.querySelectorAll("h2[id]")] : [];
  const sections = headings.map(({ id, textContent }) =>
    make("a", { href: `#${encodeURIComponent(id)}`, textContent }),
  );
  if (sections.length > 1)
    page.after(
      make("ol", { className: "sections" }, ...sections.map((link) => make("li", {}, link))),
    );

  /* `link` が見えるところまで、目次だけをスクロールする。scrollIntoView では、本文も動いてしまう。 */
  const reveal = (link, margin) => {
    if (!link?.checkVisibility()) return;
    const [{ top, bottom }, box] = [link.getBoundingClientRect(), list.getBoundingClientRect()];
    if (top < box.top) list.scrollTop -= box.top - top + margin;
    else if (bottom > box.bottom) list.scrollTop += bottom - box.bottom + margin;
  };
  const revealPlace = () => {
    reveal(page, list.clientHeight / 2);
    reveal(list.querySelector('[aria-current="location"]'), 40);
  };
  const open = (wanted) => {
    toc.classList.toggle("open", wanted);
    toggle.setAttribute("aria-expanded", String(wanted));
    if (wanted) revealPlace();
  };
  toggle.addEventListener("click", () => open(!toc.classList.contains("open")));
  toc.addEventListener("click", ({ target }) => {
    if (target.closest("a")) open(false);
  });
  document.addEventListener("keydown", (event) => {
    if (event.key === "Escape" && toc.classList.contains("open")) {
      open(false);
      toggle.focus();
    }
  });

  /* 読んだ記録。別のタブの更新を上書きしないように、ページごとにキーを分ける。保存できないブラウザでは、何も表示しない。 */
  const RESUME = "resume";
  const nameOf = (link) => link.pathname.split("/").pop();
  const readKey = (link) => `read:${nameOf(link)}`;
  const load = (key) => {
    try {
      return JSON.parse(localStorage.getItem(key));
    } catch {
      return null;
    }
  };
  const save = (key, value) => {
    try {
      localStorage.setItem(key, JSON.stringify(value));
    } catch {
      /* 記録がなくても読める。 */
    }
  };
  const progress = toc.querySelector(".toc-progress");
  /* 表紙では、入り口の先頭にも置く。 */
  const ways = page && main.querySelector(".ways");
  ways?.prepend(progress.querySelector(".resume").cloneNode(true));
  /* このページを読み始めたか。それまでは、前回の続きを案内する。 */
  let isReading = false;

  const showResume = () => {
    const { name, hash = "", heading = "" } = load(RESUME) ?? {};
    const to = pages.find((link) => nameOf(link) === name);
    for (const link of document.querySelectorAll(".resume")) {
      link.hidden = !to || isReading || (to === page && !hash);
      if (link.hidden) continue;
      link.href = Object.assign(new URL(to.href), { hash });
      link.lastChild.textContent = [to.textContent, heading].filter(Boolean).join(" › ");
    }
    return Boolean(to);
  };
  const showProgress = () => {
    for (const mark of list.querySelectorAll(".toc-read, .toc-count")) mark.remove();
    for (const link of pages.filter((link) => load(readKey(link)))) {
      link.append(make("span", { className: "toc-read", role: "img", ariaLabel: "読んだ" }));
    }
    for (const part of list.querySelectorAll(".toc-part:has(.toc-read)")) {
      const [read, all] = [".toc-read", "ol:not(.sections) > li"].map(
        (kind) => part.querySelectorAll(kind).length,
      );
      part.firstChild.append(
        make(
          "span",
          {
            className: "toc-count",
            role: "img",
            ariaLabel: `${all} ページのうち ${read} ページを読んだ`,
          },
          `${read}/${all}`,
        ),
      );
    }
    progress.hidden = !showResume() && !list.querySelector(".toc-read");
  };
  /* 用語集などの巻末は途中で引くものなので、開いても続きの位置を変えない。 */
  const isInSequence = !page?.closest(".toc-part:last-child");
  const remember = (section, isAtEnd) => {
    if (!page || ways || (section < 0 && !isAtEnd)) return;
    if (isAtEnd) save(readKey(page), true);
    if (isInSequence) {
      const [next, link] = [pages[pages.indexOf(page) + 1], sections[section]];
      save(
        RESUME,
        isAtEnd
          ? { name: nameOf(next) }
          : { name: nameOf(page), hash: link.hash, heading: link.textContent },
      );
      isReading = true;
    }
    showProgress();
  };
  progress.querySelector("button").addEventListener("click", () => {
    for (const key of [RESUME, ...pages.map(readKey)]) localStorage.removeItem(key);
    /* 押したボタンは消えるので、フォーカスを目次に残す。 */
    (page?.checkVisibility() ? page : pages[0]).focus();
    showProgress();
    said.textContent = "読んだ記録を消した。";
  });
  addEventListener("storage", showProgress);
  addEventListener("pageshow", ({ persisted }) => {
    if (persisted) showProgress();
  });

  /* 読んでいる節に、目次で印をつける。狭い画面では、上の帯にも書く。 */
  const [bar, named] = [document.querySelector(".bar"), document.getElementById("bar-section")];
  const sectionInView = () => {
    /* ページの終わりに近づくほど、下の見出しまで数える。上の端まで送れない短い節にも、印がつく。 */
    const left = document.documentElement.scrollHeight - innerHeight - scrollY;
    const line = bar.offsetHeight + 40 + Math.max(0, 1 - left / 200) * innerHeight;
    const tops = headings.map((heading) =>
      heading.checkVisibility() ? heading.getBoundingClientRect().top : Infinity,
    );
    const asked = sections.findIndex((link) => link.hash === location.hash);
    return left < 200 && tops[asked] > 0 && tops[asked] < innerHeight
      ? asked
      : tops.findLastIndex((top) => top <= line);
  };
  let [now, wasAtEnd] = [-1, false];
  const follow = () => {
    const [next, isAtEnd] = [sectionInView(), main.getBoundingClientRect().bottom <= innerHeight];
    if (next === now && isAtEnd === wasAtEnd) return;
    sections[now]?.removeAttribute("aria-current");
    sections[next]?.setAttribute("aria-current", "location");
    if (named) named.textContent = sections[next]?.textContent ?? "";
    [now, wasAtEnd] = [next, isAtEnd];
    remember(next, isAtEnd);
    reveal(sections[next] ?? page, 40);
  };
  let waiting = false;
  const soon = () => {
    if (waiting) return;
    waiting = true;
    requestAnimationFrame(() => {
      waiting = false;
      follow();
    });
  };
  addEventListener("scroll", soon, { passive: true });
  addEventListener("resize", soon);
  addEventListener("hashchange", soon);
  showProgress();
  /* ほかのスクリプトが目次と本文に手を入れ終えてから測る。 */
  addEventListener("DOMContentLoaded", () => {
    revealPlace();
    follow();
  });

  /* コードとコマンドのコピー。出力と、変更の印と、消した行は含めない。 */
  const words = (pre) => {
    const kept = pre.cloneNode(true);
    for (const dropped of kept.querySelectorAll("del, .gutter")) dropped.remove();
    return pre.matches(".command") ? kept.textContent.split("\n")[0].slice(2) : kept.textContent;
  };
  /* ファイルとして開いたときなど、クリップボードを使えないところでは、選んでコピーする。 */
  const copy = async (pre) => {
    try {
      await navigator.clipboard.writeText(words(pre));
      return "コピーした";
    } catch {
      const field = document.createElement("textarea");
      field.value = words(pre);
      field.className = "visually-hidden";
      pre.after(field);
      field.select();
      const copied = document.execCommand("copy");
      field.remove();
      if (copied) return "コピーした";
      getSelection().selectAllChildren(pre);
      return "選択した。Ctrl+C でコピーする";
    }
  };
  for (const pre of main.querySelectorAll("pre:is(.wraps, .command)")) {
    let box = pre.closest(".code");
    if (!box) {
      box = document.createElement("div");
      box.className = "code";
      pre.replaceWith(box);
      box.append(pre);
    }
    const button = document.createElement("button");
    button.type = "button";
    button.className = "copy";
    button.textContent = "コピー";
    button.addEventListener("click", async () => {
      said.textContent = button.textContent = await copy(pre);
      setTimeout(() => {
        said.textContent = "";
        button.textContent = "コピー";
      }, 2000);
    });
    box.prepend(button);
  }
  document.body.append(said);

  /* タブ。data-tabs が同じものは、そろって切り替わり、選んだものを覚える。それのない組では、初めのものを選ぶ。 */
  const showTabs = [...main.querySelectorAll("[data-tabs]")].map((group, number) => {
    const [kind, panels] = [group.dataset.tabs, [...group.children]];
    /* 初めから隠してある組(解答)は、紙でも 1 つだけを見せる。 */
    const isSingle = panels.some((panel) => panel.hidden);
    const choose = (tab) => {
      const { top } = tab.getBoundingClientRect();
      save(`tab:${kind}`, tab.textContent);
      for (const show of showTabs) show(kind, tab.textContent);
      /* 上にあるタブの高さが変わっても、押したタブは動かさない。 */
      scrollBy({ top: tab.getBoundingClientRect().top - top, behavior: "instant" });
      tab.focus();
    };
    const tabs = panels.map((panel, index) => {
      const tab = make(
        "button",
        { type: "button", role: "tab", id: `tab-${number}-${index}`, onclick: () => choose(tab) },
        panel.dataset.tab,
      );
      Object.assign(panel, { role: "tabpanel", id: `${tab.id}-panel` }).setAttribute(
        "aria-labelledby",
        tab.id,
      );
      tab.setAttribute("aria-controls", panel.id);
      tab.onkeydown = (event) => {
        const to = { ArrowLeft: index - 1, ArrowRight: index + 1, Home: 0, End: -1 }[event.key];
        if (to === undefined || event.altKey || event.metaKey) return;
        event.preventDefault();
        choose(tabs.at(to % tabs.length));
      };
      return tab;
    });
    group.prepend(make("div", { role: "tablist", ariaLabel: kind }, ...tabs));
    const show = (changed, name) => {
      if (changed !== kind) return;
      const chosen = tabs.find((tab) => tab.textContent === name) ?? tabs[0];
      tabs.forEach((tab, index) => {
        Object.assign(tab, { ariaSelected: tab === chosen, tabIndex: tab === chosen ? 0 : -1 });
        panels[index].classList.toggle("unchosen", tab !== chosen);
        panels[index].hidden = isSingle && tab !== chosen;
      });
    };
    show(kind, load(`tab:${kind}`));
    return show;
  });

  const select = document.getElementById("theme-select");
  const root = document.documentElement;
  addEventListener("load", () =>
    requestAnimationFrame(() =>
      setTimeout(() => {
        root.dataset.loaded = "";
      }),
    ),
  );
  select.value = root.dataset.theme;
  select.addEventListener("change", () => {
    root.dataset.theme = select.value;
    try {
      localStorage.setItem("theme", select.value);
    } catch {
      /* 覚えられなくても、このページでは効く。 */
    }
  });

  document.addEventListener("keydown", (event) => {
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey || event.isComposing)
      return;
    if (event.target !== document.body && event.target.id !== "content") return;
    const rel = { ArrowLeft: "prev", ArrowRight: "next" }[event.key];
    const link = rel && document.querySelector(`.turn [rel="${rel}"]`);
    if (link) location.href = link.href;
  });
}
