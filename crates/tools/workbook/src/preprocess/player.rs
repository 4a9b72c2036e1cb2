//! 図を 1 手ずつ見せるしかけ。コマを JSON にして図に添え、デモをビルドする。
//!
//! スクリプト(`theme/player.js`)は、コマから、`data-slot` の項目と `data-fact` の事実をコピーする。
//! 見せる言葉も値も知らない。だから、言葉を変えても、スクリプトは直さずに済む。
//! 図のどこまでが起きたかは `data-step` の番号で、カーソルの位置は `data-stops` で知る。
//!
//! スクリプトが動かない読者には、描き終えた図が残る。
//! HTML を 1 行に書くのは、[`crate::preprocess::figures`] と同じ理由による。

use std::iter::zip;

use anyhow::{Result, ensure};
use chart::{Frame, LaneKind, Timeline};
use serde_json::{Value, json};

use crate::html::typography::{breakable, escape};
use crate::library::Item;
use crate::preprocess::figures::{figcaption, forms, forms_with, in_words, one_line};
use crate::preprocess::numbering::Place;

/// この手数までの図は、一目で追えるので、1 手ずつ見せるしかけを付けない。
const AT_A_GLANCE: usize = 3;

/// デモの 2 つの筋書きの、URL に書く名前。
pub(super) const SIDES: [&str; 2] = ["off", "on"];

/// 手の説明の欄。中身は、読み上げにも伝わるように、変わるたびに知らせる。
const TOLD: &str = r#"
    <div class="pl-told" aria-live="polite" aria-atomic="true">
    <p><span class="t" data-slot="time" data-empty="START"></span>
    <b class="pl-verdict" data-slot="verdict"></b><b class="pl-effect" data-slot="effect"></b>
    <span data-slot="words" data-empty="始まる前。まだ何も起きていない。"></span></p>
    </div>"#;

/// デモの、どちらの筋書きでも同じ手。
const ACTION: &str = r#"
    <p class="pl-act"><span class="t"><span data-slot="time"></span> UNIT</span>
    <b data-slot="action" data-empty="始まる前"></b>
    <b class="pl-parts">ここから食い違う</b></p>"#;

/// デモの、1 つの筋書きで起きたことと、最後の手で見せる、持ち帰る文。
const SAID: &str = r#"
    <p class="pl-said" data-side="SIDE"><b class="pl-name">NAME</b>
    <b class="pl-verdict" data-slot="verdict"></b><b class="pl-effect" data-slot="effect"></b>
    <span data-slot="words" data-empty="まだ何も起きていない。"></span>
    <span class="pl-lesson" data-slot="lesson"></span></p>"#;

/// デモの、ロックサービス、資源、クライアントの見え方。
/// トークンを使わない筋書きには、その事実がないので、`data-empty` を見せる。
const PANELS: &str = r#"
    <div class="pl-panels">
    <div class="pl-panel" role="group" aria-label="ロック"><p>ロック</p><dl>
    <div><dt>持ち主</dt><dd data-fact="持ち主"></dd></div>
    <div><dt>発行トークン</dt><dd data-fact="トークン" data-empty="—"></dd></div>
    <div><dt>期限(秒)</dt><dd data-fact="期限"></dd></div>
    <div><dt>今の時刻(秒)</dt><dd data-fact="現在"></dd></div>
    </dl></div>
    <div class="pl-panel" role="group" aria-label="STORE"><p>STORE</p><dl>
    <div><dt>今の数</dt><dd data-fact="値"></dd></div>
    <div><dt>最後にあるべき数</dt><dd data-fact="正しい値"></dd></div>
    <div><dt>最大のトークン</dt><dd data-fact="最大" data-empty="—"></dd></div>
    <div><dt>拒否した書き込み</dt><dd data-fact="拒否数"></dd></div>
    </dl></div>
    <div class="pl-panel" role="group" aria-label="ACTORS"><p>ACTORS</p><dl>
    <div><dt>持っているつもり</dt><dd data-fact="つもり"></dd></div>
    </dl></div>
    </div>"#;

/// テンプレートの中の大文字のところを、時系列の言葉で埋める。
fn fill(template: &str, words: &[(&str, &str)]) -> String {
    let mut filled = one_line(template);
    for (name, words) in words {
        filled = filled.replace(name, &escape(words));
    }
    filled
}

/// 1 手ずつ見せるほどの長さがあるか。
#[must_use]
pub(super) fn is_long(timeline: &Timeline) -> bool {
    timeline.len() > AT_A_GLANCE
}

/// 図。番号・キャプション・言葉での説明と、1 手ずつ見せるコマが付く。
#[must_use]
pub(super) fn timeline(timeline: &Timeline, place: &Place, caption: &str) -> String {
    let Place { id, label, .. } = place;
    let drawing = forms(timeline);
    let player = player(timeline);
    // 手 0 は始まる前の状態なので、載せない。
    let steps: String = timeline.frames().iter().skip(1).map(|one| step(timeline, one)).collect();
    let words = in_words(&format!("<ol>{steps}</ol>"));
    let caption = figcaption(place, caption);
    format!(
        "<figure class=\"timeline\" id=\"{id}\" aria-label=\"{label}\">\
         {drawing}{player}{caption}{words}</figure>"
    )
}

/// 「図を言葉で読む」の 1 項目。
fn step(timeline: &Timeline, frame: &Frame) -> String {
    let when = escape(&timeline.when(frame.time));
    let words = escape(&frame.words);
    format!(r#"<li><span class="t">{when}</span> {}{words}</li>"#, effect(frame))
}

/// その手の害か保護を、文の前に書いたもの。
fn effect(frame: &Frame) -> String {
    let Some(impact) = frame.impact else { return String::new() };
    let label = escape(&frame.effect);
    format!(r#"<b class="pl-effect {}">【{}: {label}】</b>"#, impact.class(), impact.word())
}

/// ふつうの図に添えるもの。手の少ない図では空。
fn player(timeline: &Timeline) -> String {
    if !is_long(timeline) {
        return String::new();
    }
    let frames: Vec<Value> = timeline.frames().iter().map(shown_in_figure).collect();
    // 始まる前(手 0)の欄には、最初の時刻を見せる。
    let start = timeline.steps.first().map_or(0, |step| step.time);
    let told = fill(TOLD, &[("START", &timeline.when(start))]);
    // スクリプトは、ふつうの図を、側が 1 つだけのデモと同じ形で受け取る。
    let script = script(&json!([{ "frames": frames }]));
    format!(r#"<div class="pl" hidden>{told}</div>{script}"#)
}

/// ふつうの図に添える項目。時刻と文は、スクリプトが「図を言葉で読む」から取る。
/// 図は本に何十もあり、同じ文を二度持つと、ページが重くなる。
fn shown_in_figure(frame: &Frame) -> Value {
    let mut shown = json!({});
    if !frame.verdict.is_empty() {
        shown["verdict"] = json!(frame.verdict);
    }
    if frame.impact.is_some() {
        shown["effect"] = json!(frame.effect);
        shown["impact"] = json!(frame.impact);
    }
    shown
}

/// `data` を JSON として埋め込む要素。`</script>` で要素が終わらないように、`<` を書き換える。
fn script(data: &Value) -> String {
    let data = data.to_string().replace('<', "\\u003c");
    format!(r#"<script type="application/json" class="frames">{data}</script>"#)
}

/// デモの一方の側。
struct Side<'a> {
    /// 切り替えの言葉
    name: &'a str,
    timeline: &'a Timeline,
    /// 持ち帰る文のうち、この側の最後の手で見せる半分
    lesson: &'a str,
}

impl Side<'_> {
    /// スクリプトに渡す値。
    fn data(&self) -> Value {
        json!({ "name": self.name, "lesson": self.lesson, "frames": self.timeline.frames() })
    }

    /// `other` と手の高さをそろえた、この側の図。
    /// `index` は、スクリプトに渡す配列での、この側の添字である。
    fn drawing(&self, index: usize, subject: &str, other: &Side<'_>) -> String {
        let name = escape(self.name);
        let forms = forms_with(self.timeline, &self.timeline.vertical_beside(other.timeline));
        format!(
            "<div class=\"pl-run\" data-side=\"{index}\">\
             <p class=\"pl-name\">{subject} {name}</p>{forms}</div>"
        )
    }
}

/// 2 つの筋書きの題「フェンシング無: …」と「フェンシング有: …」から、
/// 切り替えの見出し「フェンシング」と、2 つの言葉「無」「有」を得る。
fn switch_words([off, on]: [&str; 2]) -> Result<(&str, [&str; 2])> {
    let [first, second] =
        [off, on].map(|title| title.split_once(": ").map_or("", |(head, _)| head));
    // 「: 」の前のうち、先頭から一致する部分が見出しで、残りがそれぞれの言葉になる。
    let common = zip(first.chars(), second.chars()).take_while(|(a, b)| a == b);
    let length = common.map(|(letter, _)| letter.len_utf8()).sum();
    let (subject, first) = first.split_at(length);
    let second = &second[length..];
    ensure!(
        ![subject, first, second].contains(&""),
        "デモの 2 つの筋書きの題「{off}」と「{on}」を、\
         「フェンシング無: …」と「フェンシング有: …」のように、同じ言葉で始め、\
         違う言葉と「: 」を続ける。"
    );
    Ok((subject, [first, second]))
}

/// 途中まで同じ手の並ぶ 2 つの筋書きを、切り替えながら、または並べて、1 手ずつ見るデモ。
///
/// 何も押さない読者にも直った実行が見えるように、2 つ目を描き終えたところで開く。
/// `lessons` は持ち帰る文の前半と後半で、`stories` と同じ順に並ぶ。
///
/// # Errors
/// 時系列でないとき、2 つの題から切り替えの言葉を作れないとき。
pub(super) fn demo(
    stories: [&Item; 2],
    place: &Place,
    caption: &str,
    lessons: [&str; 2],
) -> Result<String> {
    let off = stories[0].timeline()?;
    let on = stories[1].timeline()?;
    let (subject, [off_name, on_name]) = switch_words([&off.title, &on.title])?;
    let sides = [
        Side { name: off_name, timeline: off, lesson: lessons[0] },
        Side { name: on_name, timeline: on, lesson: lessons[1] },
    ];
    let parting_step = first_difference([off, on]);

    let Place { id, label, .. } = place;
    let subject = escape(subject);
    let controls = controls(id, &subject, &sides);
    let first = sides[0].drawing(0, &subject, &sides[1]);
    let second = sides[1].drawing(1, &subject, &sides[0]);
    let panels = panels(on);
    let script = script(&json!([sides[0].data(), sides[1].data()]));
    let takeaway = breakable(&lessons.concat());
    let caption = figcaption(place, caption);
    Ok(format!(
        "<figure class=\"demo\" id=\"{id}\" aria-label=\"{label}\" data-parts=\"{parting_step}\">\
         {controls}<div class=\"pl-runs\">{first}{second}</div>\
         <p class=\"takeaway\">{takeaway}</p>{panels}{script}{caption}</figure>"
    ))
}

/// デモの切り替えと、1 手ずつ見るまでは隠しておく説明の欄。`subject` は、エスケープしてある。
fn controls(id: &str, subject: &str, [off, on]: &[Side<'_>; 2]) -> String {
    let radios = radios(id, [off.name, on.name]);
    let action = fill(ACTION, &[("UNIT", on.timeline.unit.word())]);
    // スクリプトは、`data-side` の値を添字にして、その側のコマを引く。
    let first = fill(SAID, &[("SIDE", "0"), ("NAME", off.name)]);
    let second = fill(SAID, &[("SIDE", "1"), ("NAME", on.name)]);
    format!(
        "<div class=\"pl-head\"><fieldset class=\"pl-switch\">\
         <legend>{subject}</legend>{radios}</fieldset></div><div class=\"pl\" hidden>\
         <div class=\"pl-told\" aria-live=\"polite\" aria-atomic=\"true\">\
         {action}{first}{second}</div></div>"
    )
}

/// 2 つの筋書きで、害か保護かが初めて食い違う手。食い違いがなければ、短いほうの最後の手の次を返す。
fn first_difference(timelines: [&Timeline; 2]) -> usize {
    let [off, on] = timelines.map(Timeline::frames);
    zip(&off, &on).take_while(|(a, b)| a.impact == b.impact).count()
}

/// デモ `id` の、見る筋書きを選ぶラジオボタン。
fn radios(id: &str, [off, on]: [&str; 2]) -> String {
    let radio = |key: &str, name: &str, checked: &str| {
        let name = escape(name);
        format!(
            "<label><input type=\"radio\" name=\"{id}-switch\" value=\"{key}\" \
             autocomplete=\"off\"{checked}> {name}</label>"
        )
    };
    [radio(SIDES[0], off, ""), radio(SIDES[1], on, " checked"), radio("both", "両方", "")].concat()
}

/// [`PANELS`] に、`timeline` のレーンの名前を入れたもの。
fn panels(timeline: &Timeline) -> String {
    let [store, actors] = [LaneKind::Store, LaneKind::Actor].map(|kind| {
        let lanes = timeline.lanes.iter().filter(|lane| lane.kind == kind);
        lanes.map(|lane| lane.name.as_str()).collect::<Vec<_>>().join("、")
    });
    fill(PANELS, &[("STORE", &store), ("ACTORS", &actors)])
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::library::of_this_book as library;

    /// フェンシングのある、10 手の筋書き。
    fn gc_pause() -> Timeline {
        library().find("fencing::gc_pause").unwrap().timeline().unwrap().clone()
    }

    /// フェンシングのない筋書きと、ある筋書きを見比べるデモの HTML。
    fn demo_of_fencing() -> String {
        let library = library();
        let place = Place::sample("demo-fencing", "図 4-3");
        let stories = ["fencing::gc_pause_unfenced", "fencing::gc_pause"];
        let stories = stories.map(|name| library.find(name).unwrap());
        demo(stories, &place, "見比べる", ["壊れる。", "持ち帰る & 1 文"]).unwrap()
    }

    /// `html` に埋め込まれた、スクリプトに渡す JSON。
    fn data_of(html: &str) -> Value {
        let (_, rest) = html.split_once(r#"class="frames">"#).unwrap();
        serde_json::from_str(rest.split_once("</script>").unwrap().0).unwrap()
    }

    #[test]
    fn a_script_never_ends_early_and_reads_back_as_it_was() {
        let data = json!([{ "verdict": "拒否 1 < 2 </script><!-- & \"" }]);
        let html = script(&data);
        assert_eq!(html.matches('<').count(), 2, "{html}");
        assert_eq!(data_of(&html), data);
    }

    #[test]
    fn a_figure_gets_frames_only_when_it_has_more_than_three_steps() {
        let mut timeline = gc_pause();
        // `steps` は手 0 を含むので、5 つで 4 手になる。
        timeline.steps.truncate(5);
        let html = player(&timeline);
        let frames = data_of(&html);
        assert_eq!(frames[0]["frames"].as_array().unwrap().len(), 5);
        assert!(html.contains(r#"data-empty="0 秒""#), "{html}");
        assert_eq!(frames[0]["frames"][3], json!({}), "見せない項目は載せない");
        assert!(html.starts_with(r#"<div class="pl" hidden>"#), "{html}");

        // 3 手になると、しかけは付かない。
        timeline.steps.truncate(4);
        assert_eq!(player(&timeline), "");
    }

    #[test]
    fn the_demo_opens_with_fencing_and_carries_both_runs() {
        let html = demo_of_fencing();
        assert!(html.contains(r#"value="on" autocomplete="off" checked> 有</label>"#), "{html}");
        let data = data_of(&html);
        // 手 7 で、古い持ち主の書き込みが届く。
        assert_eq!(data[0]["frames"][7]["impact"], "harm");
        assert_eq!(data[1]["frames"][7]["impact"], "protection");
        for class in ["tl-harm", "tl-safe"] {
            assert_eq!(html.matches(&format!(r#"<p class="outcome {class}">"#)).count(), 1);
        }
        assert_eq!(data[1]["lesson"], "持ち帰る & 1 文");
        assert_eq!(data[1]["frames"][7]["effect"], "トークン 1 は 2 より古い");
        assert_eq!(data[1]["frames"][0]["facts"]["持ち主"], "(空き)");
        assert!(
            html.contains(r#"<p class="takeaway">壊れる。<wbr>持ち帰る &amp; 1 文</p>"#),
            "{html}"
        );
    }

    #[test]
    fn the_short_narration_names_who_acts() {
        let data = data_of(&demo_of_fencing());
        for side in [0, 1] {
            // 同じ言葉の 2 つの手は、名前がなければ見分けられない。
            assert_eq!(data[side]["frames"][1]["action"], "A: ロック取得");
            assert_eq!(data[side]["frames"][4]["action"], "B: ロック取得");
        }
    }

    #[test]
    fn the_panel_calls_only_92_right() {
        let data = data_of(&demo_of_fencing());
        for frame in [0, 1].iter().flat_map(|side| data[side]["frames"].as_array().unwrap()) {
            assert_eq!(frame["facts"]["正しい値"], "92", "{frame}");
        }
    }

    #[test]
    fn every_slot_and_fact_names_an_item_of_the_frames() {
        let html = demo_of_fencing();
        let data = data_of(&html);
        let frame = &data[1]["frames"][0];
        let named = |mark: &str| -> Vec<String> {
            let parts = html.split(mark).skip(1);
            parts.filter_map(|rest| rest.split('"').next()).map(str::to_owned).collect()
        };
        for name in named("data-slot=\"") {
            assert!(frame.get(&name).or(data[0].get(&name)).is_some(), "{name} という項目はない");
        }
        for name in named("data-fact=\"") {
            assert!(frame["facts"].get(&name).is_some(), "{name} という事実はない");
        }
    }

    #[test]
    fn everything_stays_on_one_line() {
        assert!(!demo_of_fencing().contains('\n'));
        assert!(!player(&gc_pause()).contains('\n'));
    }

    #[test]
    fn the_words_of_the_demo_come_from_its_stories() {
        let html = demo_of_fencing();
        for words in [
            "<legend>フェンシング</legend>",
            r#"value="both" autocomplete="off"> 両方</label>"#,
            r#"aria-label="在庫"><p>在庫</p>"#,
            r#"aria-label="A、B"><p>A、B</p>"#,
            r#"<b class="pl-name">無</b>"#,
            r#"data-parts="7""#,
        ] {
            assert!(html.contains(words), "{words}: {html}");
        }
    }

    #[test]
    fn the_switch_needs_titles_that_begin_alike_and_then_differ() {
        assert_eq!(
            switch_words(["リース 10 秒: x", "リース 20 秒: y"]).unwrap(),
            ("リース ", ["10 秒", "20 秒"])
        );
        for titles in [["無: x", "有: y"], ["柵無: x", "柵: y"], ["柵無", "柵有"]] {
            assert!(switch_words(titles).is_err(), "{titles:?}");
        }
    }
}
