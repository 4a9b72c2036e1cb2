//! 端末に出す成績表。

use std::collections::BTreeSet;

use chart::escape_for_display;
use unicode_width::UnicodeWidthStr as _;

use crate::card::Mark::{self, *};
use crate::card::{Card, Outcome, Subject};
use crate::finding::Finding;
use crate::finding::Guarantee::{self, *};
use crate::protocol::Kind;

/// 筋書きの一覧を折り返す幅。
const WIDTH: usize = 88;
/// 保証の見出しの列の幅。
const TITLE_WIDTH: usize = 32;
/// 判定の列の幅。いちばん長い「判定できず」に合わせてある。
const LABEL_WIDTH: usize = 12;
/// TTL の長さで結果が変わりうる違反に添える断り。
const TIMING: &str =
    "  注意: TTL に合わせて縮まないタイムアウトがあるなら、--ttl を本番の値にして確かめる。\n";

impl Card {
    /// 端末に出すすべて。最後の画面に残るよう、表は終わりに置く。
    #[must_use]
    pub fn text(&self) -> String {
        let details: String = self.causes().into_iter().map(|it| self.detail(it) + "\n").collect();
        details + &self.summary()
    }

    /// 1 つの違反の、保証、証拠、再現するコマンド。
    #[must_use]
    pub fn detail(&self, finding: &Finding) -> String {
        let Finding { problem, case, ttl_ms, shrunk, .. } = finding;
        let mut text = format!("✗ {}({case}、TTL {ttl_ms} ms)\n", problem.guarantee().title());
        for line in finding.evidence() {
            text += &format!("{line}\n");
        }

        // 履歴の読み方と、縮小をどこまで済ませたか。
        text += &format!("  起きたこと: {}。\n", finding.sentence());
        if let Some(cause) = finding.cause() {
            text += &format!("  原因: {cause}。\n");
        }
        let is_timed = matches!(problem.guarantee(), Term | Notice | Recovery | Waiting);
        if is_timed && self.subject.ready.kind != Kind::Session {
            text += TIMING;
        }
        text += if shrunk.is_minimal {
            "  縮小: 残った操作と故障は、どの 1 つを省いても、この違反が起きなかった。\n"
        } else if shrunk.steps.is_empty() {
            "  縮小: していない。違反に関わらない操作も、混じっていることがある。\n"
        } else {
            "  縮小: 途中でやめた。違反に関わらない操作も、混じっていることがある。\n"
        };

        // 再現するコマンド。端末の表示を乱さないよう、引数の制御文字は除く。
        let Subject { subcommand, arguments, .. } = &self.subject;
        text += &format!("  再現: lockcheck {subcommand} --scenario {case}");
        if !shrunk.without.is_empty() {
            text += &format!(" --without {}", shrunk.without.join(","));
        }
        format!("{text} {}\n", arguments.replace(char::is_control, ""))
    }

    /// 保証ごとの判定、筋書きごとの判定、結論。
    #[must_use]
    pub fn summary(&self) -> String {
        let mut text = self.heading();
        text.extend(Guarantee::ALL.map(|it| self.row(it)));
        if self.total(|it| it.passed) > 0 && !self.subject.settings.is_empty() {
            text += &format!("合格の前提: {}\n", self.subject.settings);
        }
        format!("{text}\n{}\n\n{}\n", self.scenario_list(), self.conclusion())
    }

    /// 破れた保証と、結論だけ。
    #[must_use]
    pub fn failures(&self) -> String {
        let failed = Guarantee::ALL.into_iter().filter(|it| self.mark(*it) == Failed);
        let rows: String = failed.map(|it| self.row(it)).collect();
        format!("{rows}{}\n", self.conclusion())
    }

    fn row(&self, guarantee: Guarantee) -> String {
        let title = padded(guarantee.title(), TITLE_WIDTH);
        format!("{title}  {}  {}\n", label(self.mark(guarantee)), self.remark(guarantee))
    }

    /// 筋書きの名前を、判定ごとに並べた一覧。
    fn scenario_list(&self) -> String {
        let mut lines = vec!["筋書き(数は、試した故障や順序が何通りか)".to_owned()];
        // 判定できた筋書きには、数を添える。違反があれば、「違反の数/判定できた数」と書く。
        for mark in [Failed, Passed] {
            let name_with_count = |it: &Outcome| match it.failed {
                0 => format!("{} {}", it.scenario.name(), it.passed),
                failed => format!("{} {failed}/{}", it.scenario.name(), failed + it.passed),
            };
            lines.extend(listed(mark, self.marked(mark).map(name_with_count)));
        }

        // 残りの筋書きは、同じ理由のものをまとめて並べる。
        for mark in [Undecided, NotTried] {
            let reasons: BTreeSet<_> = self.marked(mark).map(|it| &it.reason).collect();
            for reason in reasons {
                let same = self.marked(mark).filter(|it| it.reason == *reason);
                let names = listed(mark, same.map(|it| it.scenario.name().to_owned()));
                // 理由は、一覧の最後の行に続けて書く。
                lines.push(format!("{}({reason})", names.join("\n")));
            }
        }
        lines.join("\n")
    }

    /// 「成績表: redis-py 6.4.0」のような題。
    #[must_use]
    pub fn title(&self) -> String {
        let library = escape_for_display(&self.subject.ready.library);
        if library.is_empty() { "成績表".to_owned() } else { format!("成績表: {library}") }
    }

    /// 題と、試した条件。
    fn heading(&self) -> String {
        let Subject { ready, server, date, version, .. } = &self.subject;
        let kind = match ready.kind {
            Kind::Lease => "リース",
            Kind::Auto => "自動で延長するリース",
            Kind::Session => "セッション",
        };
        let terms = format!("{kind}、TTL {} ms、{}", ready.ttl_ms, escape_for_display(server));
        format!("{}\n{terms}、{date}、lockcheck {version}\n\n", self.title())
    }

    /// 判定が `mark` の筋書きの結果。
    fn marked(&self, mark: Mark) -> impl Iterator<Item = &Outcome> {
        self.outcomes.iter().filter(move |it| it.mark() == mark)
    }

    /// `guarantee` の判定に添える、違反か、実行の数か、試せなかった理由。
    fn remark(&self, guarantee: Guarantee) -> String {
        if let Some(first) = self.causes().iter().find(|it| it.problem.guarantee() == guarantee) {
            return format!("{}({})", first.problem.label(), first.case);
        }
        if self.mark(guarantee) == Undecided {
            return "理由は、筋書きの一覧にある".to_owned();
        }
        // 破れる機会が一度もなかった保証には、試すのに要るものを示す。
        let Some(runs) = self.exercised.get(&guarantee) else {
            // 通った実行がなければ、足りないものがあるのかも分からない。
            let needs = guarantee.needs(&self.subject.ready).filter(|_| !self.exercised.is_empty());
            return needs.unwrap_or("試す場面がなかった").to_owned();
        };
        if let Some(loss) = self.loss().filter(|_| guarantee == Term) {
            return format!("ただし、{loss}");
        }
        match self.total(|it| it.omitted) {
            0 => format!("{runs} 回の実行で違反なし"),
            omitted => format!("{runs} 回の実行で違反なし({omitted} 通りは省いた)"),
        }
    }

    fn loss(&self) -> Option<String> {
        self.outcomes.iter().find_map(Outcome::loss)
    }

    /// すべての筋書きの、`count` の合計。
    fn total(&self, count: fn(&Outcome) -> usize) -> usize {
        self.outcomes.iter().map(count).sum()
    }

    /// 何通りを試し、何通りが残ったかを述べる文。
    fn conclusion(&self) -> String {
        let tried = self.total(|it| it.passed + it.failed);
        let mut text = match (tried, self.total(|it| it.failed)) {
            (0, _) => "判定できたものは、1 つもない。".to_owned(),
            (_, 0) => format!("試した {tried} 通りに、違反はなかった。正しさの証明ではない。"),
            (_, failed) => format!("試した {tried} 通りのうち、{failed} 通りで違反があった。"),
        };
        if let Some(loss) = self.loss() {
            text += &format!(
                "\nただし、{loss}。\n失ったと知らせたので違反には数えないが、それより長い処理は守れない。"
            );
        }
        // 判定に至らなかったものは、理由ごとに 1 行ずつ添える。
        let rest = [
            (self.total(|it| it.undecided), "判定できなかった"),
            (self.total(|it| it.missed), "狙った故障を起こせなかった"),
            (self.total(|it| it.omitted), "省いた(--all で試す)"),
        ];
        for (count, words) in rest {
            if count > 0 {
                text += &format!("\nほかの {count} 通りは、{words}。");
            }
        }
        text
    }
}

/// 判定の列の幅にそろえた、記号と言葉。
fn label(mark: Mark) -> String {
    padded(&format!("{} {}", mark.sign(), mark.word()), LABEL_WIDTH)
}

/// 端末での幅が `width` になるまで、後ろに空白を足す。
fn padded(text: &str, width: usize) -> String {
    format!("{text}{}", " ".repeat(width.saturating_sub(text.width())))
}

/// 判定に続けて `items` を並べた行。長ければ折り返し、何もなければ空を返す。
fn listed(mark: Mark, items: impl Iterator<Item = String>) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for item in items {
        match lines.last_mut() {
            Some(line) if line.width() + item.width() < WIDTH => *line += &format!("、{item}"),
            // 続きの行は、判定の列を空けて、項目の位置を 1 行目にそろえる。
            Some(_) => lines.push(format!("  {:LABEL_WIDTH$} {item}", "")),
            None => lines.push(format!("  {} {item}", label(mark))),
        }
    }
    lines
}
