//! 1 つのページを、スクリプトなしで読める XHTML にする。
//!
//! 操作するための要素は除き、折り畳みは開く。予想とパズルの答えは、章の終わりに置くために取り分ける。

use percent_encoding::percent_decode_str;
use scraper::ElementRef;

use crate::appendix::{Appendix, WEB};
use crate::figure::Figures;
use crate::markup::{all, anchor, escape, has_class, paged_reference, reference, text};
use crate::{legend, typeset};

/// 載せない要素のクラス。操作するためのものと、図や見出しと同じことを述べるものである。
const DROPPED: [&str; 8] = [
    "pl-panels",
    "pl-head",
    "screen-only",
    "in-words",
    "its-test",
    "answers",
    "locator",
    "opening",
];
/// 中身だけを載せる要素のクラス。
/// 見出しのリンク、パズルの範囲の折り畳み、ページで折り返しや字幅を整える囲みである。
const UNWRAPPED: [&str; 5] = ["header", "level-scope", "option", "w", "word"];
/// そのまま残す属性。
const KEPT_ATTRIBUTES: [&str; 3] = ["colspan", "scope", "start"];
/// 後ろの「ページ」が、紙の 1 枚ではなく、目次の 1 行を指す言葉。
const POINTING: [&str; 6] = ["この", "次の", "前の", "続きの", "続きの 2 ", "つの"];
/// 縦の図を囲む要素の、初めのタグ。
const NARROW: &str = r#"<div class="picture narrow">"#;
/// 予想の選択肢につける記号。選択肢は、この数まで載せられる。
const CHOICES: &str = "アイウエオカキクケコ";

/// 作るものの種類。
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Medium {
    /// 電子書籍。狭い画面でも読めるように、図はいつも縦の形にする
    Epub,
    /// 紙
    Pdf,
}

/// 章の終わりに置く答え。
#[derive(Default)]
pub(crate) struct Answers {
    /// 章の番号。番号のない章では空
    pub chapter: String,
    /// これまでの予想の数
    pub predictions: usize,
    /// パズルの答えを含むか
    pub has_levels: bool,
    /// 答えを並べたもの
    pub html: String,
}

impl Answers {
    /// 最後の予想の、「予想 2-1」のような名前。
    fn last_prediction(&self) -> String {
        match self.chapter.as_str() {
            "" => format!("予想 {}", self.predictions),
            chapter => format!("予想 {chapter}-{}", self.predictions),
        }
    }
}

/// ページの要素を書き直すもの。
pub(crate) struct Writer<'a> {
    /// 拡張子を除いた、ページのファイルの名前
    pub page: &'a str,
    /// 本の中で、このページの見出しを下げる段数
    pub depth: usize,
    /// 作るもの
    pub medium: Medium,
    /// 描き終えた図
    pub figures: &'a Figures,
    /// 巻末の一覧
    pub appendix: &'a Appendix,
    /// 答えを足す先
    pub answers: &'a mut Answers,
    /// 時系列を横の形にするか。初めは `false` にしておき、`body` が決め直す
    pub across: bool,
}

impl Writer<'_> {
    /// ページの題より後ろの本文。`across` なら、時系列を横の形にする。
    pub(crate) fn body(&mut self, main: ElementRef, across: bool) -> String {
        self.across = across;
        let blocks: Vec<_> = main.child_elements().collect();
        let is_pdf = self.medium == Medium::Pdf;
        let mut html = String::new();
        // 紙では、図と、続く箇条書きを 1 組にする。ほかの要素は、1 つずつになる。
        for group in blocks.chunk_by(|one, next| is_pdf && are_steps_of(*next, *one)) {
            html += &self.with_steps(group);
        }
        html
    }

    /// 1 つの要素か、図とその手をたどる箇条書き。
    /// 紙の図は次のページへ送られることがあるので、箇条書きも図に入れて送る。
    fn with_steps(&mut self, blocks: &[ElementRef]) -> String {
        let written: Vec<_> = blocks.iter().map(|it| self.element(*it)).collect();
        // 図が縦の形になるかは書いてみるまで決まらないので、書いた HTML の `NARROW` で見分ける。
        if let [figure, list] = blocks
            && let [figure_html, list_html] = written.as_slice()
            && fit_a_page(*figure, *list, figure_html.contains(NARROW))
        {
            // 図の終了タグを、箇条書きの後ろへ移す。
            return format!("{}{list_html}</figure>\n", figure_html.trim_end_matches("</figure>"));
        }
        written.join("\n") + "\n"
    }

    /// `parent` の中身。
    pub(crate) fn children(&mut self, parent: ElementRef) -> String {
        let mut html = String::new();
        for node in parent.children() {
            if let Some(words) = node.value().as_text() {
                html += &typeset_text(parent, words);
            } else if let Some(child) = ElementRef::wrap(node) {
                html += &self.element(child);
            }
        }
        html
    }

    /// 1 つの要素の、本での形。
    fn element(&mut self, element: ElementRef) -> String {
        if is_dropped(element) {
            return String::new();
        }
        if is_unwrapped(element) {
            return self.children(element);
        }
        if is_by_language(element) {
            let first_tab = element.child_elements().next();
            return first_tab.map(|it| self.children(it)).unwrap_or_default();
        }

        // 残りは、まずタグで、次にクラスで書き分ける。
        let name = element.value().name();
        let is = |class| has_class(element, class);
        match name {
            // 元は `<noscript>` である。パズルの答えのほかは、スクリプトが要るという案内なので除く。
            "aside" => all(element, "level-answer").map(|it| self.level_answer(it)).collect(),
            "br" | "hr" | "wbr" => format!("<{name}/>"),
            "a" => self.link(element),
            // クラス `wraps` は折り返してよいコードで、ふつうの要素として書く。
            "pre" if !is("wraps") => self.output(element),
            "details" => self.unfolded(element),
            "h2" => self.heading(element, 2),
            "h3" => self.heading(element, 3),
            "h4" => self.heading(element, 4),
            "td" | "th" => self.cell(element),
            "svg" => self.figures.of(element).svg(),
            _ if is("tl-forms") || is("sheet") => self.figure(element),
            _ if is("predict") => self.prediction(element),
            _ => self.tagged(name, element, "", &lead_of(element)),
        }
    }

    /// ページでの深さが `level` の見出しを、本での深さに下げる。
    /// 下げるのは 2 段までなので、`<h4>` も `<h6>` に収まる。
    fn heading(&mut self, heading: ElementRef, level: usize) -> String {
        let tag = format!("h{}", level + self.depth);
        // 見た目は元の深さで決めるので、元のタグをクラスに残す。
        self.tagged(&tag, heading, heading.value().name(), "")
    }

    /// `element` をタグ `name` で書く。クラス `class` を足し、中身の前に `lead` を置く。
    fn tagged(&mut self, name: &str, element: ElementRef, class: &str, lead: &str) -> String {
        let mut tag = format!("<{name}{}", self.id(element));
        let class = format!("{} {class}", element.attr("class").unwrap_or_default());
        if !class.trim().is_empty() {
            tag += &format!(r#" class="{}""#, escape(class.trim()));
        }
        for (attribute, value) in element.value().attrs() {
            if attribute == "style" {
                // `style` のうち、本に残すのはコードの字下げだけである。
                tag += &hanging_indent(value).unwrap_or_default();
            } else if KEPT_ATTRIBUTES.contains(&attribute) {
                tag += &format!(r#" {attribute}="{}""#, escape(value));
            }
        }
        format!("{tag}>{lead}{}</{name}>", self.children(element))
    }

    /// 本の全体で重ならない名前に替えた `id` 属性。`element` になければ空である。
    fn id(&self, element: ElementRef) -> String {
        element
            .attr("id")
            .map(|id| format!(r#" id="{}""#, anchor(self.page, id)))
            .unwrap_or_default()
    }

    /// 端末の出力。桁をそろえたところは、狭い画面で折り返されると読めないので、EPUB では図にする。
    /// 1 行だけの段落は見出しなので、続きと同じページに置く。
    fn output(&mut self, pre: ElementRef) -> String {
        let output: String = pre.text().collect();
        let blocks: Vec<_> = output.trim_end().split("\n\n").collect();
        // コード(クラス `l` がその 1 行)と、図にしない 1 段落だけの出力は、分けずに載せる。
        let is_listing = all(pre, "l").next().is_some();
        if is_listing || (blocks.len() == 1 && !self.is_drawn(&output)) {
            return self.tagged("pre", pre, "", "");
        }

        let mut html = String::new();
        for block in blocks {
            if self.is_drawn(block) {
                html += &typeset::drawn(block);
            } else {
                let class = if block.contains('\n') { "" } else { r#" class="lead""# };
                html += &format!("<pre{class}><code>{}</code></pre>", typeset::code(block));
            }
        }
        format!(r#"<div class="output">{html}</div>"#)
    }

    /// 出力の段落 `block` を、図にして載せるか。
    fn is_drawn(&self, block: &str) -> bool {
        self.medium == Medium::Epub && typeset::is_aligned(block.trim_end())
    }

    /// 表のセル。結果の色は、中の要素ではなくセルにつける。
    fn cell(&mut self, cell: ElementRef) -> String {
        // 結果のないセルには、クラスを足さない。
        let class = all(cell, "result").next().and_then(|it| it.attr("class")).unwrap_or_default();
        self.tagged(cell.value().name(), cell, &class.replace("result", "cell"), "")
    }

    /// 本の中へのリンクは、行き先を名前で指しておく。
    /// 行き先が載るかどうかは、本の全体がそろってから分かる。
    fn link(&mut self, link: ElementRef) -> String {
        let href = link.attr("href").unwrap_or_default();
        if href.contains("://") {
            return self.external_link(link, href);
        }
        // 参考文献の項目の先頭にあるアンカーは、その番号にする。
        if let Some(number) = link.attr("id").and_then(|id| self.appendix.source(self.page, id)) {
            return self.tagged("span", link, "source", &format!("[{number}] "));
        }
        // 行き先のないアンカーと、クラスのついたサイト用のリンクは、ただの文字にする。
        if href.is_empty() || link.attr("class").is_some() {
            return self.tagged("span", link, "", "");
        }
        self.internal_link(link, href)
    }

    /// 本の外へのリンク。
    fn external_link(&mut self, link: ElementRef, href: &str) -> String {
        let href = escape(href);
        let words = escape(&text(link));
        let Some((scheme, rest)) = words.split_once("://") else {
            return format!(r#"<a class="out" href="{href}">{}</a>"#, self.children(link));
        };
        // URL をそのまま見せるリンクは、スキームより後ろの `/` で折れるようにする。
        let rest = rest.replace('/', "/<wbr/>");
        format!(r#"<a href="{href}">{scheme}://{rest}</a>"#)
    }

    /// 紙でもたどれるように、行き先に応じて、巻末の一覧の番号かページ番号を添える。
    fn internal_link(&mut self, link: ElementRef, href: &str) -> String {
        let decoded = percent_decode_str(href).decode_utf8_lossy();
        let (file, id) = decoded.split_once('#').unwrap_or((&decoded, ""));
        // `#id` だけのリンクは、このページの中を指す。
        let page = file.strip_suffix(".html").unwrap_or(self.page);
        let target = anchor(page, id);
        let words = self.children(link);

        if let Some(number) = self.appendix.source(page, id) {
            return reference(&target, &format!("{words}<sup>[{number}]</sup>"));
        }
        // 図と表の読み方は、Web 版のリファレンスの一部だが、巻頭にも載せてある。
        let is_printed =
            page == self.page || (page == legend::PAGE && legend::HEADINGS.contains(&id));
        if !is_printed && let Some(number) = self.appendix.web_page(page) {
            let words = format!("{words}<sup>[W{number}]</sup>");
            // Web 版のアドレスが分からなければ、巻末の一覧の項目を指す。
            return match &self.appendix.address {
                Some(address) => {
                    format!(r#"<a href="{}">{words}</a>"#, escape(&(address.clone() + href)))
                }
                None => reference(&anchor(WEB, page), &words),
            };
        }
        self.link_in_text(page, &target, words)
    }

    /// 本文のページ `page` にある `target` へのリンク。
    /// すぐに探せる行き先には、ページ番号を添えない。
    fn link_in_text(&self, page: &str, target: &str, words: String) -> String {
        // 同じ章の図と表は、番号で探せる。「図 16-1」も「図 16.1-1」も、第 16 章にある。
        if let Some((chapter, _)) =
            words.strip_prefix(['図', '表']).and_then(|number| number.split_once(['.', '-']))
        {
            let is_near = page == self.page || chapter.trim() == self.answers.chapter;
            let words = typeset::unbroken(&words);
            return if is_near {
                reference(target, &words)
            } else {
                paged_reference(target, &words)
            };
        }
        // Web 版の部は最初の章のページで始まるが、本ではその前に扉がある。
        if words.starts_with('第') && words.ends_with('部') {
            return paged_reference(&anchor(&format!("part-{page}"), ""), &words);
        }
        // 紙の 1 枚と紛れないように、リンクの文字の終わりの「ページ」は「節」にする。
        let words = words.strip_suffix("ページ").map_or(words.clone(), |it| format!("{it}節"));
        paged_reference(target, &words)
    }

    /// 図の 2 つの形のうち、載せるほう。
    fn figure(&mut self, forms: ElementRef) -> String {
        // 時系列の形は、見比べる図でそろうように決めてある。ほかの図は、紙でだけ横の形を試す。
        let may_be_wide =
            if has_class(forms, "tl-forms") { self.across } else { self.medium == Medium::Pdf };
        if may_be_wide && let Some(svg) = all(forms, "svg").find(is_wide) {
            let wide = self.figures.of(svg);
            if wide.fits_paper() {
                return format!(r#"<div class="picture">{}</div>"#, wide.svg());
            }
        }
        let narrow = all(forms, "svg").filter(|svg| !is_wide(svg)).map(|svg| self.element(svg));
        format!("{NARROW}{}</div>", narrow.collect::<String>())
    }

    /// 折り畳みを開き、その題を小見出しにする。
    fn unfolded(&mut self, details: ElementRef) -> String {
        let summary = all(details, "summary").next();
        let title = summary.map(|it| self.children(it)).unwrap_or_default();
        self.tagged("div", details, "unfolded", &label(&title))
    }

    /// 予想の問いと選択肢。答えは取り分ける。
    fn prediction(&mut self, prediction: ElementRef) -> String {
        self.answers.predictions += 1;
        let name = self.answers.last_prediction();

        // 選択肢は折り畳みで、その題が選択肢の文、中身が解説である。ほかの要素は、問いの文である。
        let (choices, question): (Vec<_>, Vec<_>) =
            prediction.child_elements().partition(|it| it.value().name() == "details");
        let question: String = question.into_iter().map(|it| self.element(it)).collect();

        // 本文には選択肢だけを並べる。答えには、正解の印と解説をつけて、もう一度並べる。
        let mut listed = String::new();
        let mut reasons = String::new();
        for (choice, mark) in choices.into_iter().zip(CHOICES.chars()) {
            let words: String = all(choice, "summary").map(|it| self.children(it)).collect();
            let class = if choice.attr("data-right").is_some() { "choice right" } else { "choice" };
            listed += &format!(r#"<p class="choice"><b>{mark}</b>　{words}</p>"#);
            reasons += &format!(r#"<p class="{class}"><b>{mark}</b>　{words}</p>"#);
            reasons += &format!(r#"<div class="why">{}</div>"#, self.children(choice));
        }

        let id = self.id(prediction);
        let pointer = self.set_aside(prediction, &name, &reasons);
        let pointer = format!(r#"<p class="pointer">選択肢ごとの{pointer}</p>"#);
        format!(r#"<div{id} class="predict">{}{question}{listed}{pointer}</div>"#, label(&name))
    }

    /// パズルの答えを取り分け、その代わりに置く案内を返す。
    fn level_answer(&mut self, answer: ElementRef) -> String {
        // 答えは必ずパズルの囲みの中にあり、パズルの名前はそこから取る。
        let mut around = answer.ancestors().filter_map(ElementRef::wrap);
        let Some(level) = around.find(|it| has_class(*it, "level")) else { return String::new() };
        let name: String = all(level, "level-no").map(text).collect();

        // 答えの図には番号がなく、紙では、ほかの答えの後ろへ送られることがある。
        let mut html = String::new();
        for id in all(answer, "timeline").filter_map(|it| it.attr("id")) {
            let figure = paged_reference(&anchor(self.page, id), "図");
            html += &format!("<p>最短の手順を{figure}に示す。</p>");
        }
        html += &self.children(answer);

        self.answers.has_levels = true;
        let pointer = self.set_aside(level, &name, &html);
        format!(r#"{}<p class="pointer">答えと{pointer}</p>"#, designs(level, answer))
    }

    /// 問い `question` の答え `html` を取り分け、そこへのリンクを返す。
    fn set_aside(&mut self, question: ElementRef, name: &str, html: &str) -> String {
        let asked = anchor(self.page, question.attr("id").unwrap_or_default());
        let title = paged_reference(&asked, "問題");
        let title = label(&format!(r#"{name} の答え　<span class="asked">{title}</span>"#));
        // 答えの `id` は、問いの `id` に a を足したものにする。
        self.answers.html += &format!(r#"<div id="{asked}a" class="answer">{title}{html}</div>"#);
        paged_reference(&format!("{asked}a"), "解説は章の終わり")
    }
}

/// 中身ごと、本に載せない要素か。
fn is_dropped(element: ElementRef) -> bool {
    let is = |class| has_class(element, class);
    // 狭い画面で出す列の名前は、隠してあっても載せる。
    let is_hidden = element.attr("hidden").is_some() && !is("head");
    is_hidden
        || DROPPED.into_iter().any(is)
        // 題は `book.rs` が、折り畳みの題は `unfolded` と `prediction` が書く。
        || matches!(element.value().name(), "h1" | "script" | "input" | "button" | "summary")
        // 演習のヒントと解答は、解くときに手元で見られる。
        || is_help(element)
}

/// 中身だけを載せる要素か。PDF は要素ごとに大きくなるので、本で働きのない囲みは外す。
fn is_unwrapped(element: ElementRef) -> bool {
    // クラス `at` は、本文から図の手へのリンクである。
    has_class(element, "at")
        || element.value().name() == "label"
        || UNWRAPPED.into_iter().any(|it| element.attr("class") == Some(it))
}

/// 本で、`element` の中身の前に補う見出しや前置き。要らなければ空である。
fn lead_of(element: ElementRef) -> String {
    let is = |class| has_class(element, class);
    // ステップの囲みには、自分の見出しがある。
    if is("spec") && all(element, "h2").next().is_none() {
        label("仕様")
    } else if is("sl-knobs") {
        "<p>図は、次の値の場合である。</p>".to_owned()
    } else if is("level-goal") {
        "<b>目標</b>　".to_owned()
    } else if is("level-bounds") && !text(element).is_empty() {
        "<b>範囲</b>　".to_owned()
    } else {
        element.attr("data-tab").map(|it| label(&escape(it))).unwrap_or_default()
    }
}

/// `parent` の直下の文字 `words` を、コードか文かに応じて組む。
fn typeset_text(parent: ElementRef, words: &str) -> String {
    let is_in = |tag| is_within(parent, tag);
    match parent.value().name() {
        _ if is_in("code") && is_in("pre") => typeset::code(words),
        _ if is_in("code") => typeset::inline_code(words),
        "p" | "a" | "li" | "span" | "td" | "figcaption" => typeset::prose(&reworded(words)),
        _ => escape(words),
    }
}

/// `element` かその祖先のタグが、`tag` か。
fn is_within(element: ElementRef, tag: &str) -> bool {
    element
        .ancestors()
        .filter_map(ElementRef::wrap)
        .chain([element])
        .any(|it| it.value().name() == tag)
}

/// コードの行の `style`(`--i:字下げの桁`)を、変数を使わない属性にする。
fn hanging_indent(style: &str) -> Option<String> {
    let indent: f64 = style.strip_prefix("--i:")?.parse().ok()?;
    // 折り返した続きは、その行の字下げより 2 桁下げる。
    // 等幅の書体の 1 桁は、広いもので 0.6 em である。
    let em = (indent + 2.0) * 6.0 / 10.0;
    Some(format!(r#" style="padding-left:{em}em;text-indent:-{em}em""#))
}

/// 演習の囲みの中の、ヒントか、その後ろにある解答へのリンクか。
fn is_help(element: ElementRef) -> bool {
    let is_in_exercise =
        element.parent().and_then(ElementRef::wrap).is_some_and(|it| has_class(it, "exercise"));
    let before = element.prev_siblings().filter_map(ElementRef::wrap);
    is_in_exercise && before.chain([element]).any(|it| it.value().name() == "details")
}

/// 初めのタブのほかを隠してある、タブの並びか。言語ごとのコードがそうで、初めのものだけを載せる。
fn is_by_language(element: ElementRef) -> bool {
    element.attr("data-tabs").is_some()
        && element.child_elements().any(|it| it.attr("hidden").is_some())
}

/// 図の 2 つの形のうち、横の形か。
fn is_wide(svg: &ElementRef) -> bool {
    has_class(*svg, "tl-across") || has_class(*svg, "gr-wide")
}

/// `list` が、図 `figure` の手をたどる箇条書きか。前置きの文なしに図に続くものは、そうである。
fn are_steps_of(list: ElementRef, figure: ElementRef) -> bool {
    let is_picture = figure.value().name() == "figure" && all(figure, "svg").next().is_some();
    is_picture && matches!(list.value().name(), "ol" | "ul")
}

/// 図と箇条書きが、合わせて 1 ページに入るか。箇条書きは、縦の図では横に、横の図では下に置く。
fn fit_a_page(figure: ElementRef, list: ElementRef, is_narrow: bool) -> bool {
    /// キャプションの分を除いた、1 ページの行数。
    const LINES: usize = 30;
    /// 1 行に当たる、元の図の高さ(px)。
    const LINE_HEIGHT: usize = 24;

    // 縦の図の横に置くと、箇条書きの幅は本文の半分に満たない。
    let letters_per_line = if is_narrow { 19 } else { 42 };
    let items = list.child_elements().map(|item| text(item).chars().count());
    let mut lines: usize = items.map(|letters| letters.div_ceil(letters_per_line)).sum();
    if !is_narrow {
        // 高さの小数部は捨てる。
        let height = |svg: ElementRef| svg.attr("height")?.split('.').next()?.parse::<usize>().ok();
        lines += all(figure, "svg").filter(is_wide).filter_map(height).sum::<usize>() / LINE_HEIGHT;
    }
    lines <= LINES
}

/// パズル `level` で選べる設計。
/// ページではスクリプトが並べるので、同じものを答えの表の行の名前から取る。
fn designs(level: ElementRef, answer: ElementRef) -> String {
    let tables = answer.child_elements().filter(|it| has_class(*it, "table-wrapper"));
    let names = tables.flat_map(|it| all(it, "tbody")).flat_map(|it| all(it, "th"));
    let items: String = names.map(|it| format!("<li>{}</li>", escape(&text(it)))).collect();
    // 設計を選ばないパズルには、表がない。
    if items.is_empty() {
        return String::new();
    }
    let task = match level.attr("data-role") {
        Some("defend") => "次の中から選ぶ。",
        _ => "次のそれぞれで、目標を果たせるかを考える。",
    };
    format!("<p><b>設計</b>　{task}</p><ul>{items}</ul>")
}

/// 1 冊の本として読めるように、「次のページ」を「次の節」にする。
fn reworded(words: &str) -> String {
    let mut kept = words.to_owned();
    for word in POINTING {
        kept = kept.replace(&format!("{word}ページ"), &format!("{word}節"));
    }
    kept
}

/// 目次に載せない小見出し。
fn label(words: &str) -> String {
    format!(r#"<p class="label">{words}</p>"#)
}
