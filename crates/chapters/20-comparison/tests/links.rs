//! `book/comparison.md` の選び方の表は、どの行からも 1 回のクリックでコードに着く。

use std::path::Path;

const PAGE: &str = include_str!("../../../../book/comparison.md");

#[test]
fn every_row_is_one_click_from_code() {
    for anchor in ["needs", "choose"] {
        let rows = table_rows(section(PAGE, anchor));
        assert!(!rows.is_empty(), "{{#{anchor}}} の節に表がない");
        for row in rows {
            let mut addresses = row.split("](").skip(1).filter_map(|rest| rest.split(')').next());
            assert!(addresses.any(has_code), "リンクの先にコードがない: {row}");
        }
    }
}

/// リンク `address` の先の節に、コードがあるか。
fn has_code(address: &str) -> bool {
    let Some((file, anchor)) = address.split_once('#') else { return false };
    let file = if file.is_empty() { "comparison.md" } else { file };
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../book").join(file);
    std::fs::read_to_string(path).is_ok_and(|page| section(&page, anchor).contains("```"))
}

/// `{#anchor}` の見出しから、次の見出しまで。その見出しがなければ空である。
fn section<'a>(page: &'a str, anchor: &str) -> &'a str {
    let rest = page.split_once(&format!("{{#{anchor}}}")).map_or("", |(_, rest)| rest);
    rest.split_once("\n#").map_or(rest, |(body, _)| body)
}

/// `section` にある表の、見出しを除いた行。
fn table_rows(section: &str) -> Vec<&str> {
    let bodies = section.split("|---|\n").skip(1);
    bodies.flat_map(|body| body.lines().map_while(|line| line.strip_prefix("| "))).collect()
}
