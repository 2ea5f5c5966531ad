//! A running bank, and requests to it.

use std::time::Duration;

use sandbox_bank::{Options, Running, Sandbox};
use serde_json::Value;

pub struct TestBank {
    pub bank: Running,
    pub http: reqwest::Client,
}

pub async fn start(dir: &std::path::Path) -> TestBank {
    let options = Options { refund_delay: Duration::from_millis(20), ..Options::new(dir) };
    let bank = Sandbox::start(options).await.expect("the bank opens");
    let http = reqwest::Client::builder()
        .no_proxy()
        .redirect(reqwest::redirect::Policy::none())
        .build()
        .expect("a client");
    TestBank { bank, http }
}

impl TestBank {
    pub async fn post(&self, path: &str, key: Option<&str>, form: &[(&str, &str)]) -> (u16, Value) {
        let request = self
            .http
            .post(format!("{}{path}", self.bank.base_url))
            .bearer_auth(&self.bank.secret_key)
            .form(form);
        read(key.into_iter().fold(request, |request, key| request.header("Idempotency-Key", key))).await
    }

    pub async fn get(&self, path: &str) -> (u16, Value) {
        read(self.http.get(format!("{}{path}", self.bank.base_url)).bearer_auth(&self.bank.secret_key)).await
    }

    /// The answer to a request that has to succeed.
    pub async fn ok(&self, path: &str, form: &[(&str, &str)]) -> Value {
        let (status, body) = self.post(path, None, form).await;
        assert_eq!(status, 200, "{path}: {body}");
        body
    }

    pub async fn intent(&self, method: &str) -> String {
        let (_, intent) = self
            .post(
                "/v1/payment_intents",
                None,
                &[("amount", "1000"), ("currency", "eur"), ("payment_method", method)],
            )
            .await;
        intent["id"].as_str().unwrap_or_else(|| panic!("{intent}")).to_owned()
    }

    pub async fn confirm(&self, intent: &str) -> (u16, Value) {
        self.post(
            &format!("/v1/payment_intents/{intent}/confirm"),
            None,
            &[("return_url", "https://shop.example/?a=1#end")],
        )
        .await
    }
}

pub async fn read(request: reqwest::RequestBuilder) -> (u16, Value) {
    let response = request.send().await.expect("a response");
    let status = response.status().as_u16();
    (status, serde_json::from_slice(&response.bytes().await.expect("a body")).unwrap_or(Value::Null))
}

#[track_caller]
pub fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_else(|| panic!("not a text: {value}"))
}
