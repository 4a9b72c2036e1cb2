//! どの方式の本物のサーバーにも与える、共通の筋書き。先へ進むかどうかは、ロックの応答が決める。
//!
//! どの筋書きも、[`begin`] で A がロックを取得し、在庫を読んだところから始まる。
//! 関数が返すエラーは、[`Driver`] の返したものである。

use sim::Client::{self, A, B};

/// 筋書きの 1 手ずつを実物に与え、結果を履歴に記録する。
pub trait Driver {
    /// 続けられない理由。取得や書き込みの拒否は、エラーではなく結果である。
    type Error;

    /// 待たずに 1 回だけ取得を試み、取得できたかを返す。ロックを使わない方式では、いつも `true`。
    /// ただし、空いたロックをしばらく渡さない製品（Consul の lock-delay）では、その間は試し続ける。
    fn acquire(&mut self, by: Client) -> Result<bool, Self::Error>;
    /// ロックを使わない方式では、何もしない。
    fn release(&mut self, by: Client) -> Result<(), Self::Error>;
    /// 在庫を読む。トークンや乱数を比べる方式では、先にそれを登録する。
    fn read(&mut self, by: Client) -> Result<(), Self::Error>;
    /// 最後に読んだ数から注文の分を引いて、書き込む。
    fn write(&mut self, by: Client) -> Result<(), Self::Error>;
    /// ワーカーを止める。リースの延長も止まる。
    fn pause(&mut self, by: Client) -> Result<(), Self::Error>;
    /// 止めたワーカーを再開する。ワーカーは、止まっていたことを知らない。
    fn resume(&mut self, by: Client) -> Result<(), Self::Error>;
    /// すべてのノードでロックが空くまで待つ。リース期間の数倍を過ぎても空かなければ `false`。
    fn wait_until_free(&mut self) -> Result<bool, Self::Error>;
}

/// A が取得して、在庫を読む。
pub fn begin<D: Driver>(driver: &mut D) -> Result<(), D::Error> {
    // まだ誰も持っていないので、取得の成否は調べない。
    driver.acquire(A)?;
    driver.read(A)
}

/// 在庫を読んだ A を止め、その間に B を動かす。
pub fn pause<D: Driver>(driver: &mut D) -> Result<(), D::Error> {
    driver.pause(A)?;
    let has_b_worked = take_over(driver)?;
    driver.resume(A)?;
    finish(driver, has_b_worked)
}

/// A が書く。B がまだ書けていなければ(`has_b_worked` が `false`)、A が解放して、B が続ける。
pub fn finish<D: Driver>(driver: &mut D, has_b_worked: bool) -> Result<(), D::Error> {
    driver.write(A)?;
    if !has_b_worked {
        driver.release(A)?;
        work(driver)?;
    }
    Ok(())
}

/// B が取得を試みる。取得できれば、読んで、書いて、解放する。取得できたかを返す。
pub fn work<D: Driver>(driver: &mut D) -> Result<bool, D::Error> {
    if !driver.acquire(B)? {
        return Ok(false);
    }
    driver.read(B)?;
    driver.write(B)?;
    driver.release(B)?;
    Ok(true)
}

/// A は止まらずに、リース期間より長く処理を続ける。B は、その間も待つ。
pub fn slow<D: Driver>(driver: &mut D) -> Result<(), D::Error> {
    let has_b_worked = take_over(driver)?;
    finish(driver, has_b_worked)
}

/// A が書くより先に、B が待たずに 1 回だけ取得を試みる。ノードを故障させたあとに使う。
pub fn race<D: Driver>(driver: &mut D) -> Result<(), D::Error> {
    let has_b_worked = work(driver)?;
    finish(driver, has_b_worked)
}

/// B は、拒否されたらロックが空くのを待ってリトライする。書き込みまで進めたかを返す。
fn take_over<D: Driver>(driver: &mut D) -> Result<bool, D::Error> {
    if work(driver)? {
        return Ok(true);
    }
    let is_free = driver.wait_until_free()?;
    if is_free { work(driver) } else { Ok(false) }
}
