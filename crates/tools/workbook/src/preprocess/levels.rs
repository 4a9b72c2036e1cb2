//! プレイグラウンドのパズルと、その一覧を HTML にする。
//! 遊ぶ部分は、スクリプト(`theme/play.js`)が足す。
//!
//! パズルの id は `play=名前` である。
//! 局面のアドレス `#play=名前/手.手` の先頭と同じなので、パズルへのリンクはスクリプトがなくても届く。
//! 答えは `<noscript>` に入れる。隠すだけでは、その図の幅がページのほかの図の向きを変えてしまう。

use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, bail, ensure};
use chart::{Status, grouped};
use snapshot_format::{Design, Level, PLAYGROUND, Provenance, Role};

use crate::html::typography::escape;
use crate::preprocess::contents::Contents;
use crate::preprocess::directives::{self, Directive};
use crate::preprocess::numbering::{PLAY_ANCHOR, Page, Place, relative};
use crate::preprocess::player;
use crate::preprocess::tables::Grid;
use crate::system::files;
use crate::system::suggest::no_such;

/// 固定されたパズルと、置かれたページ。中身は、そのページをビルドするときに読む。
#[derive(Debug)]
pub(super) struct Levels {
    folder: PathBuf,
    /// 固定されたすべてのパズルの名前
    names: Vec<String>,
    /// 本に出てくる順の (名前, 置かれたページ)
    placed: Vec<(String, Page)>,
}

impl Levels {
    /// ページの並びから集める。
    ///
    /// # Errors
    /// 知らない名前があるとき、同じパズルが 2 か所にあるとき。
    pub(super) fn collect(root: &Path, pages: &[(Page, String)]) -> Result<Levels> {
        let folder = root.join(PLAYGROUND).join("tests/snapshots");
        let mut levels = Levels { names: pinned(&folder)?, folder, placed: Vec::new() };
        // 原稿の解析は重いので、パズルのないページは飛ばす。
        for (page, markdown) in pages.iter().filter(|(_, markdown)| markdown.contains("level")) {
            for found in directives::scan(markdown)? {
                let Directive::Level { id } = found.directive else { continue };
                levels.place(id, page).with_context(|| page.source.clone())?;
            }
        }
        Ok(levels)
    }

    /// パズル `id` が `page` に置かれたことを覚える。置けるのは、本の中で 1 か所だけである。
    fn place(&mut self, id: &str, page: &Page) -> Result<()> {
        ensure!(
            self.names.iter().any(|name| name == id),
            "{}足したばかりなら、先に INSTA_UPDATE=always cargo test -p playground で固定する。",
            no_such("パズル", id, &self.names)
        );
        if let Some((_, first)) = self.placed.iter().find(|(name, _)| name == id) {
            bail!(
                "パズル {id} が {} と {} の 2 か所にある。\
                 片方を消して、{}#{PLAY_ANCHOR}{id} へリンクする。",
                first.source,
                page.source,
                first.path.display()
            );
        }
        self.placed.push((id.to_owned(), page.clone()));
        Ok(())
    }

    /// パズル `id` のスナップショットを読む。
    fn read(&self, id: &str) -> Result<Level> {
        let broken = || {
            format!(
                "パズル {id} を読めない。\
                 git restore で戻すか、INSTA_UPDATE=always cargo test -p playground で固定し直す"
            )
        };
        let json = snapshot_format::read(&self.folder.join(format!("levels__{id}.snap")))?;
        let json = json.with_context(broken)?;
        serde_json::from_str(&json).with_context(broken)
    }

    /// `{{#level}}` が置くもの。
    ///
    /// # Errors
    /// スナップショットを読めないとき。ページの原稿ではなく、差し込むファイルに書かれているとき。
    pub(super) fn block(&self, id: &str, page: &Page) -> Result<String> {
        // `placed` は差し込みの前の原稿から集めたので、差し込まれたパズルは見つからない。
        let at = self.placed.iter().position(|(name, _)| name == id);
        let at = at.context("{{#include}} するファイルではなく、ページの原稿に書く。")?;
        let level = self.read(id)?;
        let label = label(&level, at);
        let data = data(&level);
        let title = escape(&level.title);
        let goal = escape(&level.goal);
        // 初めに見せる範囲は、最初の設計のものである。探索した設計がなければ、空にする。
        let bounds = escape(level.designs.first().map_or("", |design| &design.bounds));
        let answer = answer(&level, &label, page)?;
        let next = self.next(at, page);
        Ok(format!(
            "<div class=\"level\" id=\"{PLAY_ANCHOR}{id}\" \
                  role=\"group\" aria-label=\"{label} {title}\" {data}>\
               <p class=\"level-head\">\
                 <b class=\"level-no\" data-unsearched>{label}</b> \
                 <b class=\"level-title\">{title}</b>\
               </p>\
               <p class=\"level-goal\">{goal}</p>\
               <details class=\"level-scope\" data-unsearched><summary>前提と範囲</summary>\
                 <p class=\"level-bounds\">{bounds}</p>\
               </details>\
               {answer}{next}\
             </div>"
        ))
    }

    /// 位置 `at` の次にあるパズルへのリンク。スクリプトが、クリアしたときに見せる。
    /// 押すと本文を飛ばすことになるので、行き先の章を示す。最後のパズルでは、空である。
    fn next(&self, at: usize, from: &Page) -> String {
        let Some((id, page)) = self.placed.get(at + 1) else { return String::new() };
        let href = address(id, page, from);
        let chapter = page.number.split('.').next().unwrap_or_default();
        let place = if page.is_numbered() {
            &format!("第 {chapter} 章")
        } else {
            "プレイグラウンド"
        };
        format!(r#"<a class="level-next" href="{href}" hidden>次のパズル({place})</a>"#)
    }

    /// `{{#levels}}` が置くもの。章に置かれたパズルを、部ごとに並べる。
    ///
    /// # Errors
    /// スナップショットを読めないとき。
    pub(super) fn list(&self, from: &Page, contents: &Contents) -> Result<String> {
        // (部の題, パズルの行)。本の順なので、同じ部の行は続けて並ぶ。
        let mut rows = Vec::new();
        for (at, (id, page)) in self.placed.iter().enumerate() {
            let level = self.read(id)?;
            // 自由に試すものは、解くパズルではないので、一覧に載せない。
            if level.role == Role::Sandbox {
                continue;
            }
            // どの部にも入らないページのパズルは、部と章を空にして載せる。
            let (part, chapter) = contents.whereabouts(&page.path).unwrap_or_default();
            let side = if level.role == Role::Defend { "守る" } else { "壊す" };
            let href = address(id, page, from);
            let title = escape(&level.title);
            let number = at + 1;
            let row = format!(
                "<li data-level=\"{id}\"><span class=\"no\">{number}</span> \
                 <a href=\"{href}\">{title}</a> <small>{side}・{chapter}</small></li>"
            );
            rows.push((part, row));
        }

        // 同じ部の行を、部の題の下にまとめる。
        let mut parts = String::new();
        for group in rows.chunk_by(|(part, _), (next, _)| part == next) {
            let (title, _) = &group[0];
            let items: String = group.iter().map(|(_, row)| row.as_str()).collect();
            parts += &format!(r#"<p class="levels-part">{title}</p><ul>{items}</ul>"#);
        }
        Ok(format!(r#"<div class="levels" data-unsearched>{parts}</div>"#))
    }
}

/// `folder` に固定されたパズルの名前。
fn pinned(folder: &Path) -> Result<Vec<String>> {
    // 同じディレクトリには、パズルでないスナップショットも置ける。
    let names = files::names(folder)?;
    let ids = names.iter().filter_map(|name| name.strip_prefix("levels__")?.strip_suffix(".snap"));
    Ok(ids.map(str::to_owned).collect())
}

/// パズルの呼び名。`at` は、本の中での、0 から数えた位置である。
fn label(level: &Level, at: usize) -> String {
    match level.role {
        Role::Sandbox => "自由に試す".to_owned(),
        Role::Attack | Role::Defend => format!("パズル {}", at + 1),
    }
}

/// `from` のページから見た、`page` にあるパズル `id` のアドレス。
fn address(id: &str, page: &Page, from: &Page) -> String {
    let path = if page == from { String::new() } else { relative(&from.path, &page.path) };
    format!("{path}#{PLAY_ANCHOR}{id}")
}

/// スクリプトに渡す属性。
fn data(level: &Level) -> String {
    let role = match level.role {
        Role::Attack => "attack",
        Role::Defend => "defend",
        Role::Sandbox => "sandbox",
    };
    let id = &level.id;
    let lesson = escape(&level.lesson);
    format!(r#"data-level="{id}" data-role="{role}" data-lesson="{lesson}""#)
}

/// 遊べない読者と、紙の読者のための答え。
fn answer(level: &Level, label: &str, page: &Page) -> Result<String> {
    let shown = match level.designs.as_slice() {
        // 探索した設計がなければ、答えもない。
        [] => return Ok("<noscript><p>動かすには JavaScript が要る。</p></noscript>".to_owned()),
        // `par` は、探索で見つけた最短の壊し方である。
        [Design { par: Some(par), .. }] => {
            // 答えの図は、本の図の番号に数えないので、場所をここで作る。
            let place = Place {
                source: page.source.clone(),
                path: page.path.clone(),
                at_home: false,
                id: format!("par-{}", level.id),
                label: format!("{label} の答え"),
                provenance: Provenance::Search,
                commands: Vec::new(),
            };
            player::timeline(par, &place, &format!("最短の手順は {} 手である。", par.len()))
        }
        designs => table(designs)?,
    };
    let lesson = escape(&level.lesson);
    Ok(format!(
        "<noscript data-unsearched><details class=\"level-answer\">\
         <summary>答えを見る</summary>{shown}<p>{lesson}</p></details></noscript>"
    ))
}

/// 設計を選ぶパズルの、設計ごとの探索の結果。
fn table(designs: &[Design]) -> Result<String> {
    let row = |design: &Design| {
        let words = match &design.par {
            Some(par) => format!("{} 手で壊せる", par.len()),
            None => format!("壊せない({} 状態)", grouped(design.states)),
        };
        vec![design.label.clone(), Status::of(design.par.is_some()).cell(&words).to_string()]
    };
    let rows: Vec<_> = designs.iter().map(row).collect();
    let header = ["設計", "探索の結果"].map(str::to_owned);
    // この表のセルはどの図も指さないので、アドレスを引く関数は呼ばれない。
    Ok(Grid::of_data(&header, &rows, &|to| Ok(to.to_owned()))?.html())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::html::rendered;

    /// 第 1 章のページ。
    fn page(name: &str) -> Page {
        Page::sample(name, "1")
    }

    /// 1,234 状態を調べた設計。`breaks` なら、7 手の壊し方を持つ。
    fn design(label: &str, breaks: bool) -> Design {
        let library = crate::library::of_this_book();
        let run = library.find("fencing::gc_pause_unfenced").unwrap().timeline().unwrap();
        let par = if breaks { Some(run.clone()) } else { None };
        Design {
            label: label.into(),
            bounds: "範囲。".into(),
            states: 1234,
            address: String::new(),
            par,
        }
    }

    /// ページ `a` と `b` の原稿から集め、`check` に渡す。
    fn with_levels<T>(markdown: [&str; 2], check: impl Fn(Result<Levels>) -> T) -> T {
        let root = tempfile::tempdir().unwrap();
        let folder = root.path().join(PLAYGROUND).join("tests/snapshots");
        std::fs::create_dir_all(&folder).unwrap();
        for (id, title, role, designs) in [
            ("zombie", "<題>", Role::Attack, vec![design("", true)]),
            ("choose", "題", Role::Defend, vec![design("甲", true), design("乙", false)]),
        ] {
            let level = Level {
                id: id.into(),
                title: title.into(),
                role,
                goal: "目標。".into(),
                lesson: "教訓。".into(),
                designs,
            };
            let json = serde_json::to_string(&level).unwrap();
            std::fs::write(folder.join(format!("levels__{id}.snap")), json).unwrap();
        }
        let pages = [(page("a"), markdown[0].to_owned()), (page("b"), markdown[1].to_owned())];
        check(Levels::collect(root.path(), &pages))
    }

    /// ページ `a` に `zombie` を、`b` に `choose` を置いた本での、パズル `id` の HTML。
    fn block(id: &str) -> String {
        let markdown = ["{{#level zombie}}", "{{#level choose}}"];
        with_levels(markdown, |levels| levels.unwrap().block(id, &page("a")).unwrap())
    }

    #[test]
    fn only_the_folded_answer_tells_how_a_level_is_won() {
        for (id, told) in
            [("zombie", "最短の手順は 7 手である。"), ("choose", "壊せない(1,234 状態)")]
        {
            let html = block(id);
            let (shown, answer) = html.split_once("<noscript").unwrap();
            let words = rendered::read(shown).texts.concat();
            assert!(words.ends_with("目標。前提と範囲範囲。"), "{shown}");
            assert!(answer.contains(told) && !html.contains('\n'), "{html}");
        }
    }

    #[test]
    fn a_level_is_numbered_in_the_order_of_the_book_and_leads_to_the_next() {
        let first = block("zombie");
        assert!(first.contains(r#"aria-label="パズル 1 &lt;題&gt;""#), "{first}");
        let link = r#"href="b.md#play=choose" hidden>次のパズル(第 1 章)</a>"#;
        assert!(first.contains(link), "{first}");
        assert!(!block("choose").contains("level-next"));
    }

    #[test]
    fn an_unknown_or_repeated_level_is_refused_with_a_remedy() {
        let refused = |markdown| with_levels(markdown, |it| format!("{:#}", it.unwrap_err()));
        assert!(refused(["{{#level zombi}}", ""]).contains("近い名前は zombie である。"));
        assert!(refused(["{{#level zombie}}"; 2]).contains("a.md#play=zombie へリンクする。"));
    }
}
