//! 表を HTML にする。広いところでは表のまま、狭いところでは、横に送らずに読める形に組み替わる。
//!
//! どの形に組み替えるかは、セルの幅からここで決める。
//! いつ組み替えるかは、置かれた場所の幅を見て、スタイルシートが決める。
//! 幅は端末の桁で数えるので、読者の書体によらない。
//! 組み替えると表として読み上げないブラウザがあるので、表の役割は `role` でも書く。

use anyhow::Result;
use chart::{Status, UNITS};
use mdbook_markdown::pulldown_cmark::html::push_html;
use mdbook_markdown::pulldown_cmark::{Event, Tag, TagEnd};
use unicode_width::UnicodeWidthStr as _;

use crate::html::splicer::Splicer;
use crate::html::typography::{breakable, escape, folded_width, parser, unbroken};

/// 狭い画面の本文の桁。幅 360 の画面で、表の字なら半角 46 字が入る。
const PHONE: usize = 46;
/// 広い画面の本文の桁。
const COLUMN: usize = 96;
/// 折り返して読む文の列に要る桁。
const PROSE: usize = 20;
/// 広い画面での、列の間の桁。
const GAP: usize = 3;
/// 狭い画面での、列の間の桁。
const TIGHT: usize = 2;
/// 2 つを並べたときの、折り返しても 2 行で収まる桁。
const HALF: usize = 30;
/// 結果の記号と、その後ろの空きの桁。
const SIGN: usize = 3;
/// 組み替えたときに結果の左右につく、背景色の余白の桁。
const TINT: usize = 1;
/// 狭い画面の本文の、行列の形に使う小さい字での桁。
const MATRIX: usize = 58;
/// 行が折れない空白。
const GLUE: &str = "\u{a0}";

/// 表のセル。
#[derive(Default)]
pub(crate) struct Cell {
    /// 中身の HTML
    html: String,
    /// 見える文字。結果の記号は含めない
    text: String,
    /// セルが述べる結果
    status: Option<Status>,
}

/// 結果の、スタイルシートのクラスと、読み上げる言葉。
fn names(status: Status) -> (&'static str, &'static str) {
    match status {
        Status::Safe => ("safe", "害なし"),
        Status::Harmful => ("harm", "害あり"),
        Status::NotApplicable => ("moot", "対象外"),
    }
}

/// 言葉の HTML `words` に、結果の記号とリンクをつける。
fn marked(words: &str, status: Option<Status>, address: Option<&str>) -> String {
    let (tag, href) = match address {
        Some(address) => ("a", format!(r#" href="{}""#, escape(address))),
        None if status.is_some() => ("span", String::new()),
        None => return words.to_owned(),
    };
    // リンクも結果もないセルは上で返したので、結果がなければ、リンクだけのセルである。
    let Some(status) = status else { return format!("<a{href}>{words}</a>") };
    let (class, meaning) = names(status);
    let sign = status.sign();
    format!(
        "<{tag} class=\"result {class}\"{href}>\
         <span class=\"sign\" role=\"img\" aria-label=\"{meaning}\" data-unsearched>{sign}</span>\
         <span>{words}</span></{tag}>"
    )
}

/// 数と単位の間で、行が折れないようにする。
fn non_breaking(text: &str) -> String {
    let mut out = Splicer::new(text);
    for (at, _) in text.match_indices(' ') {
        let follows_digit = text[..at].ends_with(|it: char| it.is_ascii_digit());
        let precedes_unit = UNITS.iter().any(|unit| text[at + 1..].starts_with(unit));
        if follows_digit && precedes_unit {
            out.replace(at..at + 1, GLUE);
        }
    }
    out.finish()
}

/// セルの結果を、表の外に同じ見た目で書く。
pub(super) fn result(cell: chart::Cell<'_>) -> String {
    Cell::of_data(cell, None).html
}

impl Cell {
    /// 章のクレートの表のセル。`address` があれば、そこへのリンクにする。
    fn of_data(cell: chart::Cell<'_>, address: Option<&str>) -> Cell {
        let text = non_breaking(cell.words);
        let html = marked(&escape(&text), cell.status, address);
        Cell { html, text, status: cell.status }
    }

    /// 数が 1 つだけのセルか。単位や誤差はついていてよい。
    fn is_number(&self) -> bool {
        // 「以上」、単位、「%」を除くと、数だけが残る。単位の前の空白は、`GLUE` になっている。
        let text = self.text.trim_end_matches(" 以上");
        let quantity = text.split_once(GLUE).filter(|(_, unit)| UNITS.contains(unit));
        let number = quantity.map_or(text.trim_end_matches('%'), |(number, _)| number);
        let is_digits = |part: &str| part.bytes().all(|it| b"0123456789,.".contains(&it));
        !number.is_empty() && number.split(" ± ").all(is_digits)
    }

    /// 語の途中で折れない見出し。
    fn heading(&self) -> String {
        let plain = escape(&self.text);
        let broken = breakable(&self.text);
        if self.html == plain {
            return broken;
        }
        // 囲む要素の中の文字だけを替える。
        self.html.replacen(&format!(">{plain}<"), &format!(">{broken}<"), 1)
    }

    /// 記号も含めた、セルの桁。
    fn width(&self) -> usize {
        self.text.width() + if self.status.is_some() { SIGN } else { 0 }
    }
}

/// 狭いところでの形。
#[derive(Clone, Copy, Debug, PartialEq)]
enum Form {
    /// 表のまま
    Table,
    /// 行の見出しの下に、2 つのセルを並べる
    Paired,
    /// 行の見出しの下に、短い値を 1 列に並べる。縦に見比べられる
    Lined,
    /// 行の見出しの下に、結果を同じ幅のマスで並べる。記号の下に、言葉を小さく書く
    Matrix,
    /// 行の見出しの下に、列の見出しとセルを、1 組ずつ積む
    Listed,
    /// 積む。セルは文なので、列の見出しの幅を詰める
    Told,
}

/// 表。
#[derive(Default)]
pub(crate) struct Grid {
    header: Vec<Cell>,
    rows: Vec<Vec<Cell>>,
    /// 文の表か。文のセルは、広いところでも折り返す
    prose: bool,
}

impl Grid {
    /// 章のクレートの表。`address` は、セルの指す図や表の名前から、そのアドレスを引く。
    ///
    /// # Errors
    /// `address` が引けないとき。
    pub(crate) fn of_data(
        header: &[String],
        rows: &[Vec<String>],
        address: &dyn Fn(&str) -> Result<String>,
    ) -> Result<Grid> {
        let read_cell = |text: &String| {
            let cell = chart::Cell::read(text);
            let address = cell.run.map(address).transpose()?;
            Ok(Cell::of_data(cell, address.as_deref()))
        };
        let read_row = |row: &[String]| row.iter().map(read_cell).collect::<Result<Vec<Cell>>>();
        let rows = rows.iter().map(|row| read_row(row)).collect::<Result<_>>()?;
        Ok(Grid { header: read_row(header)?, rows, prose: false })
    }

    /// 1 行の HTML。
    #[must_use]
    pub(crate) fn html(&self) -> String {
        let form = self.form();
        let heads = self.header.iter().enumerate();
        let header: String =
            heads.map(|(index, cell)| self.column_head(index, cell, form)).collect();
        let rows: String = self.rows.iter().map(|row| self.row(row, form)).collect();
        let role = |role| role_of(form, role);
        // 列の数の要る形では、それをスタイルシートに渡す。
        let columns = match form {
            // 行の見出しは上に出すので、列に数えない。
            Form::Lined | Form::Matrix => {
                format!(r#" style="--columns:{}""#, self.header.len() - 1)
            }
            _ => String::new(),
        };
        format!(
            "<div class=\"{}\"><table{}{columns}><thead{}><tr{}>{header}</tr></thead>\
             <tbody{}>{rows}</tbody></table></div>",
            self.class(form),
            role("table"),
            role("rowgroup"),
            role("row"),
            role("rowgroup"),
        )
    }

    /// 表を囲む要素のクラス。スタイルシートは、これを見て組み替える。
    fn class(&self, form: Form) -> String {
        let mut class = "table-wrapper".to_owned();
        class.push_str(match form {
            Form::Table => "",
            Form::Paired => " paired",
            Form::Lined => " paired lined",
            Form::Matrix if self.has_long_heads() => " paired matrix upright",
            Form::Matrix => " paired matrix",
            Form::Listed => " listed",
            Form::Told => " told",
        });
        // 広い画面の本文にも入らない表と、列の多い文の表は、本文より広いところでも組み替える。
        let is_crowded = self.prose && self.header.len() > 3;
        // 行列は、広い画面でも記号の下に言葉を書くので、本文に収まる。
        let fits = matches!(form, Form::Table | Form::Matrix);
        if !fits && (is_crowded || self.table_width(COLUMN, GAP) > COLUMN) {
            class.push_str(" wide");
        }
        class
    }

    /// 狭い画面に収まる形のうち、表にいちばん近いもの。
    fn form(&self) -> Form {
        let values = self.rows.iter().flat_map(|row| row.iter().skip(1));
        let widest = values.map(Cell::width).max().unwrap_or(0);
        // 上から順に試す。列の数は行の見出しを含むので、3 なら値は 2 列である。
        match self.header.len() {
            _ if self.table_width(PHONE, TIGHT) <= PHONE => Form::Table,
            3 if widest <= HALF => Form::Paired,
            _ if self.prose => Form::Told,
            4.. if self.lined_width() <= PHONE => Form::Lined,
            4.. if self.is_matrix() => Form::Matrix,
            _ => Form::Listed,
        }
    }

    /// 列 `column` の、本体のセル。
    fn cells_of(&self, column: usize) -> impl Iterator<Item = &Cell> {
        self.rows.iter().filter_map(move |row| row.get(column))
    }

    /// 行列の形の、1 マスの桁。この形を試すのは、列が 4 つ以上の表だけである。
    fn square_width(&self) -> usize {
        // 行の見出しは上に出すので、列に数えない。
        MATRIX / (self.header.len() - 1)
    }

    /// 値の過半が結果で、どの言葉もマスの中で 3 行に収まるか。マスには、全角 3 字の幅が要る。
    fn is_matrix(&self) -> bool {
        let values = || self.rows.iter().flat_map(|row| row.iter().skip(1));
        let results = values().filter(|cell| cell.status.is_some()).count();
        let fits = values().all(|cell| cell.text.width() <= 3 * self.square_width());
        self.square_width() >= 6 && results * 2 > values().count() && fits
    }

    /// 列の見出しがマスの幅に収まらず、縦書きにするか。
    fn has_long_heads(&self) -> bool {
        self.header.iter().skip(1).any(|head| folded_width(&head.text) > self.square_width())
    }

    /// 幅が `room` 桁の場所に、列の間を `gap` 桁空けて、表のまま置くのに要る桁。
    fn table_width(&self, room: usize, gap: usize) -> usize {
        let columns = (0..self.header.len()).map(|column| self.column_width(column, room));
        columns.sum::<usize>() + gap * self.header.len()
    }

    /// 幅が `room` 桁の場所に置いたときに、列 `column` に要る桁。
    fn column_width(&self, column: usize, room: usize) -> usize {
        let head = self.header.get(column).map_or(0, |cell| folded_width(&cell.text));
        // 文の表のセルは、折り返してよい。ただし狭い画面では、行の見出しを折り返さない。
        let wraps = self.prose && (column > 0 || room > PHONE);
        let limit = if wraps { PROSE } else { usize::MAX };
        let widths = self.cells_of(column).map(|cell| cell.width().min(limit));
        widths.max().unwrap_or(0).max(head)
    }

    /// 値の列だけを並べるのに要る桁。
    fn lined_width(&self) -> usize {
        let width = |column: usize| {
            let results = self.cells_of(column).filter(|cell| cell.status.is_some());
            // 結果のセルは、背景色の余白の分だけ広くなる。
            results
                .map(|cell| cell.width() + TINT)
                .fold(self.column_width(column, PHONE), usize::max)
        };
        // 最後の列の後ろには、間を空けない。
        (1..self.header.len()).map(|column| width(column) + TIGHT).sum::<usize>() - TIGHT
    }

    /// 行の見出しが数で始まるか。積むと、何の数か分からなくなる。
    fn heads_are_numbers(&self) -> bool {
        let mut heads = self.cells_of(0);
        // 空の見出しは、判断に入れない。
        heads.all(|head| head.text.bytes().take(1).all(|byte| byte.is_ascii_digit()))
    }

    /// 数の列につける、桁をそろえるための属性。
    fn alignment(&self, column: usize) -> &'static str {
        let numbers = self.cells_of(column).filter(|cell| cell.is_number()).count();
        // 文の表の列と、行の見出しは、すべてが数のときだけそろえる。
        let is_numeric = if self.prose || column == 0 {
            numbers == self.rows.len()
        } else {
            // 数の出なかったところには、言葉が混じる。
            numbers * 2 >= self.rows.len()
        };
        if is_numeric { r#" class="number""# } else { "" }
    }

    /// `index` 列目の見出しの HTML。
    fn column_head(&self, index: usize, cell: &Cell, form: Form) -> String {
        let class = self.alignment(index);
        let role = role_of(form, "columnheader");
        format!(r#"<th scope="col"{class}{role}>{}</th>"#, cell.heading())
    }

    /// 本体の 1 行の HTML。
    fn row(&self, row: &[Cell], form: Form) -> String {
        let cells = row.iter().enumerate().map(|(index, cell)| self.cell(index, cell, form));
        let role = role_of(form, "row");
        format!("<tr{role}>{}</tr>", cells.collect::<String>())
    }

    /// 本体の `index` 列目のセルの HTML。最初の列は、行の見出しにする。
    fn cell(&self, index: usize, cell: &Cell, form: Form) -> String {
        let label = self.label(index, form);
        let class = self.alignment(index);
        if index == 0 {
            let role = role_of(form, "rowheader");
            return format!(r#"<th scope="row"{class}{role}>{label}{}</th>"#, cell.heading());
        }
        let role = role_of(form, "cell");
        let value = unbroken(&cell.html);
        // セルが grid になる形では、リンクや片仮名の語の混じる文を、1 つの要素の中で折り返す。
        // 章の表では、タグで始まるセルは、すでに全体が 1 つの要素に入っている。
        let is_split = value != cell.html && !cell.html.starts_with('<');
        if form == Form::Told || (is_split && matches!(form, Form::Listed | Form::Matrix)) {
            return format!("<td{class}{role}>{label}<span>{value}</span></td>");
        }
        format!("<td{class}{role}>{label}{value}</td>")
    }

    /// 積んだときに添える、列の見出し。表のままなら隠れ、検索にも拾われない。
    fn label(&self, index: usize, form: Form) -> String {
        let is_stacked = matches!(form, Form::Listed | Form::Told);
        let is_wanted = is_stacked && (index > 0 || self.heads_are_numbers());
        if !is_wanted {
            return String::new();
        }
        let Some(head) = self.header.get(index) else { return String::new() };
        // 読み上げでは、列の見出しがもう読まれている。
        format!(r#"<span class="head" hidden aria-hidden="true">{}</span> "#, head.heading())
    }
}

/// 役割 `role` を示す属性。表のままなら、役割は要素の名前で足りる。
fn role_of(form: Form, role: &str) -> String {
    match form {
        Form::Table => String::new(),
        _ => format!(r#" role="{role}""#),
    }
}

/// 原稿の表を、すべて HTML に置き換える。
///
/// セルを `✓ ` や `✗ ` で始めれば、章の表の結果と同じ見た目になる。
#[must_use]
pub(crate) fn render(markdown: &str) -> String {
    let mut out = Splicer::new(markdown);
    // 読んでいる途中の表と、読んでいる途中のセルの中身。
    let mut grid = Grid::default();
    let mut cell = Vec::new();
    for (event, range) in parser(markdown).into_offset_iter() {
        match event {
            Event::Start(Tag::TableRow) => grid.rows.push(Vec::new()),
            Event::Start(Tag::TableCell) => cell.clear(),
            Event::End(TagEnd::TableCell) => {
                // 本体の行がまだなければ、見出しの行のセルである。
                let row = grid.rows.last_mut().unwrap_or(&mut grid.header);
                row.push(of_events(std::mem::take(&mut cell)));
            }
            Event::End(TagEnd::Table) => {
                // 原稿に書いた表は、どれも文の表として扱う。
                grid.prose = true;
                out.replace(range, &(grid.html() + "\n"));
                grid = Grid::default();
            }
            // セルの外のイベントもたまるが、次のセルの始まりで捨てる。
            _ => cell.push(event),
        }
    }
    out.finish()
}

/// 原稿の 1 つのセル。先頭に結果の記号があれば、文字からは除く。
fn of_events(mut events: Vec<Event<'_>>) -> Cell {
    let mut cell = Cell::default();
    if let Some(Event::Text(first)) = events.first_mut()
        && let chart::Cell { status: Some(status), words, run: None } = chart::Cell::read(first)
    {
        cell.status = Some(status);
        *first = words.to_owned().into();
    }

    // 見える文字を集めながら、文とコードに、折り返す位置の調整を加える。
    for event in &mut events {
        match event {
            Event::Text(text) => {
                *text = non_breaking(text).into();
                cell.text.push_str(text);
            }
            Event::Code(code) => {
                cell.text.push_str(code);
                *event = Event::InlineHtml(format!("<code>{}</code>", identifier(code)).into());
            }
            _ => {}
        }
    }

    push_html(&mut cell.html, events.into_iter());
    cell.text = cell.text.trim().to_owned();
    cell.html = marked(cell.html.trim(), cell.status, None);
    cell
}

/// コマンドは空白で折り、`--members` のような指定の途中では折らない。
/// 名前は、区切りの後ろでも折れる。
fn identifier(code: &str) -> String {
    let words = code.split(' ').map(|word| {
        if word.starts_with('-') {
            format!(r#"<span class="option">{}</span>"#, escape(word))
        } else {
            foldable(word)
        }
    });
    words.collect::<Vec<_>>().join(" ")
}

/// 長い名前を、区切りの後ろで折れるようにする。コピーしても、文字は増えない。
fn foldable(code: &str) -> String {
    let pieces: Vec<String> = code.split_inclusive(['_', '/', ':', '(', '.']).map(escape).collect();
    // `::` の途中では折らない。
    pieces.join("<wbr>").replace(":<wbr>:", "::")
}

#[cfg(test)]
mod tests {
    use super::*;

    /// 同じ行が `times` 個ある表。
    fn data(header: &[&str], row: &[&str], times: usize) -> Grid {
        let owned = |row: &[&str]| row.iter().map(|cell| (*cell).to_owned()).collect::<Vec<_>>();
        Grid::of_data(&owned(header), &vec![owned(row); times], &|to| Ok(to.to_owned())).unwrap()
    }

    /// [`HALF`] には収まるが、2 つ並べると [`PHONE`] を超える長さの文。
    const SENTENCE: &str = "時刻 10 でも B は取得できない";

    #[test]
    fn a_short_table_stays_a_table_without_roles() {
        let grid = data(&["方法", "結果"], &["A & B", "<拒否>"], 1);
        assert_eq!(
            grid.html(),
            "<div class=\"table-wrapper\"><table><thead><tr><th scope=\"col\">方法</th>\
             <th scope=\"col\">結果</th></tr></thead><tbody><tr><th scope=\"row\">A &amp; B</th>\
             <td>&lt;拒否&gt;</td></tr></tbody></table></div>"
        );
    }

    #[test]
    fn a_result_has_a_sign_that_is_read_aloud_and_links_as_a_whole() {
        let html = data(&["方法", "停止", "遅延"], &["A", "✗ 消える [a::b]", "✓ 1 < 2"], 1).html();
        let harm = "<td><a class=\"result harm\" href=\"a::b\">\
                    <span class=\"sign\" role=\"img\" aria-label=\"害あり\" \
                    data-unsearched>✗</span><span>消える</span></a></td>";
        let safe = "<td><span class=\"result safe\">\
                    <span class=\"sign\" role=\"img\" aria-label=\"害なし\" \
                    data-unsearched>✓</span><span>1 &lt; 2</span></span></td>";
        assert!(html.contains(harm) && html.contains(safe), "{html}");
        // 原稿に書いた表でも、同じ見た目になる。
        let typed = render("| 方法 | 遅延 |\n|---|---|\n| A | ✓ 1 < 2 |\n");
        assert!(typed.contains(safe), "{typed}");
    }

    #[test]
    fn many_short_results_stay_a_matrix() {
        let class = |head: &str, cell: &str| {
            let grid = data(&[head; 8], &[cell; 8], 7);
            grid.class(grid.form())
        };
        assert_eq!(class("停止", "✗ 消える"), "table-wrapper paired matrix");
        assert_eq!(class("クラッシュ", "✓ 待つ"), "table-wrapper paired matrix upright");
        assert_eq!(class("停止", "消える"), "table-wrapper listed");
        assert_eq!(class("停止", &format!("✗ {SENTENCE}")), "table-wrapper listed wide");
    }

    #[test]
    fn results_in_a_line_need_room_for_their_tint() {
        let form = |cell| data(&["方法"; 5], &[SENTENCE, cell, cell, cell, cell], 8).form();
        assert_eq!(form("✗ 破れる"), Form::Lined);
        assert_eq!(form("✗ 5手未満"), Form::Matrix);
    }

    #[test]
    fn a_stacked_value_with_katakana_stays_one_item() {
        let html = data(&["方法"; 4], &["A", SENTENCE, SENTENCE, "同じキー"], 2).html();
        assert!(
            html.contains(r#" <span>同じ<span class="word">キー</span></span></td>"#),
            "{html}"
        );
    }

    #[test]
    fn only_a_column_of_numbers_is_aligned_by_its_digits() {
        let is_aligned = |cell| data(&["方法", "値"], &["A", cell], 1).html().contains("number");
        for cell in ["1,024.5", "5 手", "50 ms", "99% 以上", "2.00 ± 0.01"] {
            assert!(is_aligned(cell), "{cell}");
        }
        for cell in ["5 手で破れる", "15/8/2", "3 で 122", "なし", ""] {
            assert!(!is_aligned(cell), "{cell}");
        }
    }

    #[test]
    fn a_number_stays_with_its_unit() {
        assert_eq!(
            non_breaking("A が 50 ms で 3 を 128 GB"),
            "A が 50\u{a0}ms で 3 を 128\u{a0}GB"
        );
        let html = render("| 方法 | 値 |\n|---|---|\n| A | 約 2 秒 `3 ms` |\n");
        assert!(html.contains("約 2\u{a0}秒 <code>3 ms</code>"), "{html}");
    }

    #[test]
    fn the_form_is_chosen_from_the_widths() {
        let three = |row: [&str; 3]| data(&["手", "壊れているとき", "正しいとき"], &row, 2).form();
        assert_eq!(three(["A: 落ちる", "クラッシュ", "同じ"]), Form::Table);
        assert_eq!(three(["A: 落ちる", SENTENCE, SENTENCE]), Form::Paired);
        assert_eq!(three(["A: 落ちる", &SENTENCE.repeat(2), SENTENCE]), Form::Listed);
        let many = ["長さ", "停止 3", "停止 8", "停止 15", "停止 30", "停止 60", "最短"];
        assert_eq!(data(&many, &["壊れた後"; 7], 8).form(), Form::Listed);
        // 行の見出しだけが長ければ、値を見出しの下に並べる。
        let lined = data(&many[..4], &[SENTENCE, "壊れる", "壊れる", "壊れる"], 8).html();
        assert!(
            lined.contains(r#"paired lined"><table role="table" style="--columns:3">"#),
            "{lined}"
        );
    }

    #[test]
    fn only_a_table_wider_than_the_column_is_wide() {
        let class = |row: [&str; 4]| {
            let grid = data(&["し方", "一", "二", "三"], &row, 2);
            grid.class(grid.form())
        };
        assert_eq!(
            class(["リースとフェンシング", SENTENCE, SENTENCE, SENTENCE]),
            "table-wrapper listed wide"
        );
        assert_eq!(class(["リース", SENTENCE, SENTENCE, "無事"]), "table-wrapper listed");
    }

    #[test]
    fn stacked_cells_carry_their_headings_out_of_sight() {
        let header = ["し方", "停止の間", "資源", "結果"];
        let html = data(&header, &["リース", SENTENCE, SENTENCE, "無事"], 2).html();
        let head = r#"<span class="head" hidden aria-hidden="true">停止の<wbr>間</span>"#;
        assert!(html.contains(&format!(r#"<td role="cell">{head} {SENTENCE}</td>"#)), "{html}");
        assert!(html.contains(r#"<th scope="row" role="rowheader">リース</th>"#), "{html}");
    }

    #[test]
    fn a_stacked_row_that_begins_with_a_number_says_what_it_counts() {
        let html =
            data(&["長さ", "停止", "遅延", "分断"], &["3", SENTENCE, SENTENCE, SENTENCE], 2).html();
        assert!(html.contains(r#"hidden aria-hidden="true">長さ</span> 3</th>"#), "{html}");
    }

    #[test]
    fn tables_of_the_text_keep_links_and_code() {
        let long = "持ち主の書き込みが、期限の前に届き終わること、そして消えないこと";
        let markdown = format!(
            "前\n\n| 仕組み | 期限 | 例 |\n|---|---|---|\n\
             | [リース](lease.md) | {long} | `a::b_c` |\n\
             | 別のし方の名前 | {long} | {long} |\n\n後\n"
        );
        let html = render(&markdown);
        assert!(html.starts_with("前\n\n<div class=\"table-wrapper told"), "{html}");
        assert!(html.ends_with("</div>\n\n後\n"), "{html}");
        assert!(html.contains(r#"<a href="lease.md">リース</a></th>"#), "{html}");
        assert!(html.contains(r#"aria-hidden="true">期限</span> <span>持ち主の"#), "{html}");
        assert!(html.contains("<code>a::<wbr>b_<wbr>c</code>"), "{html}");
    }

    #[test]
    fn a_heading_folds_inside_its_element() {
        let term = Cell {
            html: "<dfn id=\"a\">読んで書き戻す</dfn>".to_owned(),
            text: "読んで書き戻す".to_owned(),
            status: None,
        };
        assert_eq!(term.heading(), "<dfn id=\"a\">読んで<wbr>書き戻す</dfn>");
    }

    #[test]
    fn a_command_folds_between_its_words() {
        let option = r#"<span class="option">--group</span>"#;
        assert_eq!(identifier("a/b --group c"), format!("a/<wbr>b {option} c"));
    }

    #[test]
    fn text_without_a_table_is_left_alone() {
        for text in ["# 見出し\n\n文 | 文\n", "```text\n| a | b |\n|---|---|\n```\n"] {
            assert_eq!(render(text), text);
        }
    }
}
