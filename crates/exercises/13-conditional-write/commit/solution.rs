/// 成功の応答が来なければマニフェストを読み直し、その日のファイルが誰のものかを見て決める。
fn publish(file: File, store: &mut Store) -> Result<Outcome, TooManyCalls> {
    loop {
        let manifest = store.load()?;
        if let Some(listed) = manifest.files.iter().find(|listed| listed.day == file.day) {
            if listed.id == file.id {
                return Ok(Outcome::Published);
            }
            // バージョンが進んだので、前に送ったリクエストが遅れて届いても、もう載らない。
            store.delete(file.id)?;
            return Ok(Outcome::Superseded);
        }
        if store.commit(manifest.version, file)? == Reply::Committed {
            return Ok(Outcome::Published);
        }
    }
}
