//! 手で書いた JSON Schema が、lockcheck の読み書きする型と一致する。

use anyhow::{Context as _, Result};
use report_card::protocol::{
    Answer, Capability, Kind, LONGEST_MS, Op, Ready, Reply, Request, VERSION,
};
use serde::de::value::{Error, U32Deserializer};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::run::Place;

fn definitions() -> Result<Value> {
    Ok(serde_json::from_str::<Value>(&Place::new()?.run("schema")?.exits(0)?)?["$defs"].take())
}

/// 列挙型の値を、定義の順に `last` の手前まで並べる。
fn variants<T: Serialize + PartialEq + for<'a> Deserialize<'a>>(last: Option<T>) -> Value {
    let values = (0..).map_while(|index| T::deserialize(U32Deserializer::<Error>::new(index)).ok());
    json!(values.take_while(|it| Some(it) != last.as_ref()).collect::<Vec<_>>())
}

/// オブジェクトのキーに `extra` を足し、名前の順に並べる。
fn keys<'a>(object: &'a Value, extra: &[&'a str]) -> Vec<&'a str> {
    let keys = object.as_object().into_iter().flatten().map(|(key, _)| key.as_str());
    let mut keys: Vec<_> = keys.chain(extra.iter().copied()).collect();
    keys.sort_unstable();
    keys
}

#[test]
fn what_an_adapter_writes_agrees_with_the_types() -> Result<()> {
    let schema = definitions()?;
    let (ready, reply) = (&schema["ready"]["properties"], &schema["reply"]["properties"]);
    assert_eq!(ready["v"]["const"], VERSION);
    assert_eq!(ready["kind"]["enum"], variants::<Kind>(None));
    assert_eq!(ready["can"]["items"]["examples"], variants(Some(Capability::Other)));
    assert_eq!(reply["r"]["enum"], variants::<Answer>(None));
    assert_eq!(schema["milliseconds"]["maximum"], LONGEST_MS);
    let full = json!(Ready { library: "x".into(), ..Ready::new(Kind::Lease, 1) });
    assert_eq!(keys(ready, &[]), keys(&full, &["ev"]));
    let full = json!(Reply { r: Answer::Yes, token: "1".into(), value: Some(1), msg: "x".into() });
    assert_eq!(keys(reply, &[]), keys(&full, &["id"]));
    Ok(())
}

#[test]
fn requests_agree_with_the_types() -> Result<()> {
    let (schema, mut names) = (definitions()?, Vec::new());
    for shape in schema["request"]["oneOf"].as_array().context("oneOf がない")? {
        let op = &shape["properties"]["op"];
        for name in op["enum"].as_array().cloned().unwrap_or_else(|| vec![op["const"].clone()]) {
            let mut line: Value =
                keys(&shape["properties"], &["id"]).into_iter().map(|key| (key, 1)).collect();
            line["op"] = name.clone();
            assert_eq!(json!(Request::deserialize(&line)?), line);
            names.push(format!("`{}`", name.as_str().context("文字列でない")?));
        }
    }
    // 知らない名前を読ませると、serde は、知っている名前をすべて挙げる。
    let refusal = Op::deserialize(json!({"op": "?"})).err().context("読めてしまった")?.to_string();
    assert!(refusal.ends_with(&format!("one of {}", names.join(", "))), "{refusal}");
    Ok(())
}
