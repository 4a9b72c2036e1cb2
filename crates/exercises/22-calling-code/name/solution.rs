/// 守る対象を決める 3 つだけを使う。長さを添えれば、どんな文字が入っていても境目が決まる。
fn lock_name(job: &Job) -> String {
    let parts = [&job.environment, &job.tenant, &job.name];
    parts.map(|part| format!("{}:{part}", part.len())).join(":")
}
