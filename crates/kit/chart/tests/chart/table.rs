//! 表の規則。桁がそろい、セルは書いたとおりに読み戻せること。

use chart::{Cell, Status, Table, grouped};

/// 1 行のセル。
fn cells(words: &[&str]) -> Vec<String> {
    words.iter().map(|word| (*word).to_owned()).collect()
}

/// 最初の行を見出しにした表。行がなければ、見出しも空になる。
fn table(rows: &[&[&str]]) -> Table {
    let mut all = rows.iter().map(|row| cells(row));
    Table { header: all.next().unwrap_or_default(), rows: all.collect() }
}

#[test]
fn the_columns_of_a_table_line_up_two_cells_apart() {
    let table = table(&[&["しかた", "結果"], &["リース", "時刻 10 に取得する"], &["a", "b"]]);
    assert_eq!(table.text(), "しかた  結果\nリース  時刻 10 に取得する\na       b\n");
}

#[test]
fn a_row_of_a_table_may_be_shorter_or_longer_than_the_header() {
    let table = table(&[&["あ", "い"], &["x"], &["", "y", "zz"]]);
    assert_eq!(table.text(), "あ  い\nx\n    y   zz\n");
}

#[test]
fn an_empty_table_is_one_empty_line() {
    assert_eq!(table(&[]).text(), "\n");
}

#[test]
fn a_table_is_read_out_row_by_row() {
    let table = Table::of(["横", "縦"], [["1", "✗ 2 [a::b]"].map(str::to_owned)]);
    assert_eq!(table.sentences(), ["横: 1、縦: 2。"]);
}

#[test]
fn a_cell_is_read_back_as_it_was_written() {
    let statuses = [Status::Safe, Status::Harmful, Status::NotApplicable];
    // リンクや記号と紛らわしい言葉も試す。
    for words in ["消える", "拒否 1 < 2", "ログ [1, 2]", "-1", ""] {
        let [safe, harmful, neither] = statuses.map(|status| status.cell(words));
        for cell in [safe, harmful, neither, Cell::new(words)] {
            for cell in [cell, cell.linked("lease-length::too_short")] {
                assert_eq!(Cell::read(&cell.to_string()), cell);
            }
        }
    }
}

#[test]
fn only_harm_is_written_with_a_cross() {
    assert_eq!(Status::of(true).cell("消える").linked("a::b").to_string(), "✗ 消える [a::b]");
    assert_eq!(Status::of(false).cell("残る").to_string(), "✓ 残る");
}

#[test]
fn digits_are_grouped_in_threes_from_the_right() {
    let numbers = [0, 999, 1000, 12_345, 123_456, 1_234_567];
    assert_eq!(numbers.map(grouped), ["0", "999", "1,000", "12,345", "123,456", "1,234,567"]);
}
