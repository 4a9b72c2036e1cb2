/// 最初の読み取りより前に取得し、コミットのあとで解放する。
fn ship(app: &mut App) {
    app.acquire();
    app.transaction(|app| {
        let quantity = app.read_order();
        let stock = app.read_stock();
        app.write_stock(stock - quantity);
    });
    app.release();
}
