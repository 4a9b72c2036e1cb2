// 解答とは書き方の違う正解。検査がこれも通すことを、`tests/answers.rs` が確かめる。
// `Debug` の出力は文字列を引用符で囲んでエスケープするので、境目が決まる。
fn lock_name(job: &Job) -> String {
    format!("{:?}", (&job.environment, &job.tenant, &job.name))
}
