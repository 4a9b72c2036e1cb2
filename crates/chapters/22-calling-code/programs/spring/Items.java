import org.springframework.jdbc.core.JdbcTemplate;

/** 在庫のテーブル。読み書きのたびに、テストに知らせる。 */
record Items(JdbcTemplate jdbc) {
  int stock(String sku) {
    int stock = jdbc.queryForObject("SELECT stock FROM items WHERE sku = ?", Integer.class, sku);
    Driver.report("{\"read\":" + stock + "}");
    return stock;
  }

  void setStock(String sku, int stock) {
    jdbc.update("UPDATE items SET stock = ? WHERE sku = ?", stock, sku);
    Driver.report("{\"wrote\":" + stock + "}");
  }
}
