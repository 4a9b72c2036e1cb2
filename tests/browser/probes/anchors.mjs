// 見出しと図は、アドレスの断片で指すと、上の帯のすぐ下に来る。
import { inspectEach, rectOf } from "./dom.mjs";

function* inspectAnchor(target) {
  location.hash = encodeURIComponent(target.id);
  const { top } = rectOf(target);
  // ページの終わりに近いものは、上まではスクロールできない。
  const isAtEnd = scrollY + innerHeight >= document.documentElement.scrollHeight - 1;
  if (top < document.querySelector(".bar").offsetHeight) yield "上の帯に隠れる";
  if (top >= 200 && !isAtEnd) yield `上端が ${top} px にある`;
}

export default () => inspectEach("main :is(h1, h2, h3, figure)[id]", inspectAnchor);
