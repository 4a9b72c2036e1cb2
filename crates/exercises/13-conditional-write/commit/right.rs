// 解答とは書き方の違う正解。検査がこれも通すことを、`tests/answers.rs` が確かめる。
// `commit` の応答は見ずに、毎回マニフェストを読み直して決める。
fn publish(file: File, store: &mut Store) -> Result<Outcome, TooManyCalls> {
    let Manifest { version, files } = store.load()?;
    if files.contains(&file) {
        return Ok(Outcome::Published);
    }
    if files.iter().any(|listed| listed.day == file.day) {
        return store.delete(file.id).map(|()| Outcome::Superseded);
    }
    store.commit(version, file)?;
    publish(file, store)
}
