// 解答とは書き方の違う正解。検査がこれも通すことを、`tests/answers.rs` が確かめる。
// ロックサービスを使わず、行ロックで守る。
fn ship(app: &mut App) {
    app.transaction(|app| {
        let rest = app.read_stock_for_update() - app.read_order();
        app.write_stock(rest);
    });
}
