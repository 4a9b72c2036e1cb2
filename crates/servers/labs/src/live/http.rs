//! etcd と Consul の、HTTP と JSON の API。

use serde_json::Value;
use ureq::RequestBuilder;
use ureq::typestate::WithBody;

/// `request` で `body` を送り、応答の JSON を返す。環境変数のプロキシは使わない。
pub(super) fn send(request: RequestBuilder<WithBody>, body: &Value) -> Result<Value, ureq::Error> {
    let request = request.config().proxy(None).build();
    let reply = request.send(body.to_string())?.body_mut().read_to_string()?;
    Ok(serde_json::from_str(&reply).map_err(std::io::Error::from)?)
}
