//! A server on which the examples of the document succeed. Their ids are replaced by those of new objects, which other examples
//! create, and their dates are moved into the future. `arrangements.toml` has the state that some operations need beyond that.

use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock};

use futures::FutureExt;
use futures::future::LocalBoxFuture;
use jiff::civil::{Date, date};
use regex::{Captures, Regex};
use serde::Deserialize;
use serde_json::{Value, json};
use test_support::{Answer, Caller, Plan, RequestBuilder, TestServer, WebhookReceiver};

use crate::conformance::operations::Operation;
use crate::conformance::stage::Stage;
use crate::journeys::sign_in::Person;

/// The password in the examples.
pub const PASSWORD: &str = "correct horse battery";
/// The check-in date in the examples. It becomes [`Scene::check_in`].
const CHECK_IN: Date = date(2027, 6, 1);

static ID: LazyLock<Regex> = LazyLock::new(|| Regex::new("^([a-z]{3})_[0-9A-Za-z_]+$").unwrap());
static DATE: LazyLock<Regex> = LazyLock::new(|| Regex::new("202[7-9]-[0-9]{2}-[0-9]{2}").unwrap());
static VARIABLE: LazyLock<Regex> = LazyLock::new(|| Regex::new("<([a-z_]+)>").unwrap());
static ARRANGEMENTS: LazyLock<Arrangements> = LazyLock::new(|| {
    let file = test_support::workspace().join("tests/conformance/arrangements.toml");
    toml::from_str(&std::fs::read_to_string(file).unwrap()).unwrap()
});

/// See the comments in the file.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Arrangements {
    replaced: BTreeMap<String, String>,
    made_by: BTreeMap<String, Vec<String>>,
    steps: BTreeMap<String, Step>,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Step {
    like: Option<String>,
    pub after: Vec<String>,
    with: BTreeMap<String, Value>,
    query: Option<String>,
    keep: BTreeMap<String, String>,
    mail: Option<String>,
    until: Option<String>,
    pub by: Sender,
    pub reads: bool,
    pub impossible: Option<String>,
    pub status: Option<u16>,
}

#[derive(Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Sender {
    #[default]
    Staff,
    Owner,
    Person,
    Client,
    Anyone,
}

/// An example with real values.
pub struct Example {
    pub operation: Operation,
    pub step: Step,
    pub path: String,
    /// With its media type.
    pub body: Option<(&'static str, Value)>,
    headers: Vec<(&'static str, String)>,
}

impl Example {
    /// The request without its body. `query` is added to its parameters.
    pub fn head(&self, caller: &Caller, query: &str) -> RequestBuilder {
        let separator = if query.is_empty() {
            ""
        } else if self.path.contains('?') {
            "&"
        } else {
            "?"
        };
        let request =
            caller.request(self.operation.method.clone(), &format!("{}{separator}{query}", self.path));
        self.headers.iter().fold(request, |request, (name, value)| request.header(name, value))
    }

    pub fn request(&self, caller: &Caller) -> RequestBuilder {
        let request = self.head(caller, "");
        match &self.body {
            None => request,
            Some((media_type, Value::Object(fields))) if media_type.contains("form") => {
                let fields = fields
                    .iter()
                    .map(|(name, value)| format!("{name}={}", crate::journeys::escaped(&plain(value))));
                request.bytes(media_type, fields.collect::<Vec<_>>().join("&"))
            }
            Some((media_type, body)) => request.bytes(media_type, body.to_string()),
        }
    }
}

pub struct Scene<S = TestServer> {
    pub server: S,
    /// The values of `<name>`, and the newest id of each prefix.
    pub values: BTreeMap<String, String>,
    /// At first, those of `arrangements.toml`.
    pub steps: BTreeMap<String, Step>,
    /// The date that replaces the check-in date of the examples; by default, the 30th day from today.
    pub check_in: Option<Date>,
    begun: u32,
    receiver: WebhookReceiver,
    beds24: Arc<beds24_stand_in::Server>,
}

impl Scene {
    pub async fn set() -> Self {
        Self::on(TestServer::plan()).await
    }

    pub async fn on(plan: Plan) -> Self {
        Self::start(async |beds24_url: String| {
            plan.variable("AUBERGE_CHANNELS__BEDS24_URL", beds24_url).open().await
        })
        .await
    }
}

impl<S: Stage> Scene<S> {
    /// `open` gets the address of the channel manager.
    pub async fn start(open: impl AsyncFnOnce(String) -> S) -> Self {
        let beds24 = beds24_stand_in::Server::start("127.0.0.1:0").await.unwrap();
        beds24.control("settings", json!({"creditLimit": 100_000})).unwrap();
        Self::beside(open(beds24.api_url()).await, Arc::new(beds24)).await
    }

    /// On a server that has the address of this channel manager.
    pub async fn beside(server: S, beds24: Arc<beds24_stand_in::Server>) -> Self {
        let mut scene = Self {
            server,
            values: BTreeMap::new(),
            steps: ARRANGEMENTS.steps.clone(),
            check_in: None,
            begun: 0,
            receiver: WebhookReceiver::start().await,
            beds24,
        };
        scene.begin();
        scene
    }

    /// Forgets all objects, so that the next examples get a hotel and a guest of their own.
    pub fn begin(&mut self) {
        self.begun += 1;
        let values = [("n", self.begun.to_string()), ("receiver", self.receiver.url.clone())];
        self.values = values.map(|(name, value)| (name.to_owned(), value)).into();
    }

    /// The example of an operation, with new objects in the state that it needs.
    ///
    /// # Errors
    /// The step that failed.
    pub async fn arrange(&mut self, operation: &Operation) -> Result<Example, String> {
        self.begin();
        for step in &self.step(operation.name).after {
            self.run(step).await?;
        }
        let example = self.example(operation).await?;
        // Events between the services change versions.
        self.server.settle().await;
        Ok(example)
    }

    /// The example of an operation with the objects that exist, in whatever state. Missing ones are created.
    ///
    /// # Errors
    /// The step that failed.
    pub async fn example(&mut self, operation: &Operation) -> Result<Example, String> {
        let step = self.step(operation.name);
        let is_changed = |value: &Value| !value.as_str().is_some_and(|text| VARIABLE.is_match(text));
        assert!(!step.with.values().any(is_changed), "{}: correct the example instead", operation.name);
        self.filled(operation, step).await
    }

    /// The value of a variable, or the id with a prefix. The steps that make it run if it is missing.
    ///
    /// # Errors
    /// The step that failed.
    pub async fn value(&mut self, name: &str) -> Result<Option<String>, String> {
        if name == "invite_code" {
            return Ok(Some(self.invite_code()));
        }
        // The first stay of the newest reservation.
        if name == "sty" {
            let reservation = Box::pin(self.value("rsv")).await?;
            return Ok(reservation.map(|id| format!("{}_1", id.replace("rsv_", "sty_"))));
        }
        for step in
            ARRANGEMENTS.made_by.get(name).filter(|_| !self.values.contains_key(name)).into_iter().flatten()
        {
            self.run(step).await?;
        }
        Ok(self.values.get(name).cloned())
    }

    /// A code for the channel manager, at which it creates `<listing>` and `<listed_room>`.
    fn invite_code(&mut self) -> String {
        let rooms = json!([{"name": "Double", "qty": 10, "maxPeople": 2}]);
        let property = json!({"name": "Inn by the Lake", "currency": "EUR", "roomTypes": rooms});
        let property = self.beds24.control("property", property).unwrap();
        self.values.insert("listing".to_owned(), plain(&property["id"]));
        self.values.insert("listed_room".to_owned(), plain(&property["roomTypes"][0]["id"]));
        plain(&self.beds24.control("invite", json!({})).unwrap()["code"])
    }

    /// Registers a user with a confirmed address, and returns the address.
    pub async fn user(&mut self) -> String {
        self.value("verified").await.unwrap();
        self.text("lukasz@example.org").await.unwrap()
    }

    /// The caller who creates the objects of a step.
    pub async fn sender(&mut self, step: &Step) -> Caller {
        match step.by {
            Sender::Staff | Sender::Owner => self.server.administrator().await,
            Sender::Client | Sender::Anyone => self.server.visitor(),
            Sender::Person => {
                if !self.values.contains_key("access_token") {
                    let person = Person::new(&self.user().await, PASSWORD);
                    let admin = self.server.administrator().await;
                    let issued =
                        person.sign_in_to_app_of(&admin, &contracts::scope::OF_GUESTS.join(" ")).await;
                    self.values.insert("access_token".to_owned(), plain(&issued.unwrap()["access_token"]));
                }
                self.server.visitor().with_token(&self.values["access_token"])
            }
        }
    }

    /// The entry with this name. Operations need none.
    pub fn step(&self, name: &str) -> Step {
        self.steps.get(name).cloned().unwrap_or_default()
    }

    /// Sends a step and those before it, and keeps their variables.
    pub fn run<'a>(&'a mut self, name: &'a str) -> LocalBoxFuture<'a, Result<(), String>> {
        async move {
            let step = self.step(name);
            for earlier in &step.after {
                self.run(earlier).await?;
            }
            let operation = Operation::named(step.like.as_deref().unwrap_or(name));
            let example = self.filled(&operation, step).await?;
            if operation.method.is_safe() {
                self.server.settle().await;
            }
            let sender = self.sender(&example.step).await;
            let answer = test_support::eventually(name, || async {
                let answer = example.request(&sender).await;
                if example.step.until.as_ref().is_none_or(|text| answer.text().contains(text)) {
                    return Some(answer);
                }
                self.server.let_time_pass().await;
                None
            })
            .await;
            if answer.status >= 300 {
                return Err(format!("the step {name}: {} {}", answer.status, answer.text()));
            }
            self.keep(&example.step.keep, example.step.mail.as_deref(), &answer)
                .await
                .map_err(|why| format!("the step {name}: {why}"))
        }
        .boxed_local()
    }

    /// Sets variables from a response, or from the mail with this subject.
    pub async fn keep(
        &mut self,
        places: &BTreeMap<String, String>,
        mail: Option<&str>,
        answer: &Answer,
    ) -> Result<(), String> {
        let (mut text, reply) =
            (answer.text(), serde_json::from_slice::<Value>(&answer.bytes).unwrap_or_default());
        if let Some(id) = reply["id"].as_str().and_then(|id| ID.captures(id)) {
            self.values.insert(id[1].to_owned(), id[0].to_owned());
        }
        if let Some((cookie, _)) = answer.header("set-cookie").split_once(';') {
            self.values.insert("cookie".to_owned(), cookie.to_owned());
        }
        if let Some(subject) = mail {
            let address = self.text("lukasz@example.org").await?;
            text = self.server.mail_text(&address, subject).await;
        }
        for (name, place) in places {
            let found = match place.starts_with('/') {
                true => reply.pointer(place).map(plain),
                false => Regex::new(place).unwrap().captures(&text).map(|found| found[1].to_owned()),
            };
            self.values.insert(name.clone(), found.ok_or_else(|| format!("no {place} in {text}"))?);
        }
        Ok(())
    }

    /// The example of an operation with the changes of a step.
    pub async fn filled(&mut self, operation: &Operation, step: Step) -> Result<Example, String> {
        let (mut path, mut query) = (operation.path.to_owned(), Vec::new());
        let mut headers = Vec::new();
        for parameter in operation.parameters().filter(|parameter| parameter["required"] == true) {
            let name = parameter["name"].as_str().unwrap();
            let given = step.with.get(name).or(parameter["schema"].get("example"));
            let value = self.text(&plain(given.ok_or_else(|| format!("`{name}` has no example"))?)).await?;
            match parameter["in"].as_str() {
                Some("path") => path = path.replace(&format!("{{{name}}}"), &value),
                Some("query") => query.push(format!("{name}={value}")),
                _ => headers.push((name, value)),
            }
        }
        if let Some(more) = &step.query {
            query.push(self.text(more).await?);
        }
        if !query.is_empty() {
            path = format!("{path}?{}", query.join("&"));
        }
        let mut body = None;
        if let Some((media_type, content)) =
            operation.documented["requestBody"]["content"].as_object().and_then(|all| all.iter().next())
        {
            let mut example = content.get("example").ok_or("the body has no example")?.clone();
            for (pointer, value) in step.with.iter().filter(|(pointer, _)| pointer.starts_with('/')) {
                let (parent, member) = pointer.rsplit_once('/').unwrap();
                example.pointer_mut(parent).ok_or_else(|| format!("no {parent} in the example"))?[member] =
                    value.clone();
            }
            body = Some((media_type.as_str(), self.json(example).await?));
        }
        if step.by == Sender::Client {
            let credentials = self.text("<cli>:<client_secret>").await?;
            headers.push((
                "authorization",
                format!("Basic {}", data_encoding::BASE64.encode(credentials.as_bytes())),
            ));
        }
        headers.extend(self.values.get("cookie").map(|cookie| ("cookie", cookie.clone())));
        Ok(Example { operation: operation.clone(), step, path, body, headers })
    }

    fn json(&mut self, mut value: Value) -> LocalBoxFuture<'_, Result<Value, String>> {
        async move {
            let parts: Vec<&mut Value> = match &mut value {
                Value::String(text) => return Ok(json!(self.text(text).await?)),
                Value::Array(items) => items.iter_mut().collect(),
                Value::Object(members) => members.values_mut().collect(),
                Value::Null | Value::Bool(_) | Value::Number(_) => Vec::new(),
            };
            for part in parts {
                *part = self.json(part.take()).await?;
            }
            Ok(value)
        }
        .boxed_local()
    }

    /// A text of an example with real values. Those that nothing makes stay as they are.
    pub async fn text(&mut self, text: &str) -> Result<String, String> {
        let days = self.check_in.unwrap_or_else(|| test_support::day(30).parse().unwrap()) - CHECK_IN;
        let moved = |found: &Captures<'_>| (found[0].parse::<Date>().unwrap() + days).to_string();
        let mut text = DATE.replace_all(text, moved).into_owned();
        for (example, real) in &ARRANGEMENTS.replaced {
            text = text.replace(example, real);
        }
        if let Some(prefix) = ID.captures(&text).map(|id| id[1].to_owned()) {
            return Ok(self.value(&prefix).await?.unwrap_or(text));
        }
        let names: Vec<String> = VARIABLE.captures_iter(&text).map(|found| found[1].to_owned()).collect();
        for name in names {
            let value = self.value(&name).await?.unwrap_or_else(|| "1".to_owned());
            text = text.replace(&format!("<{name}>"), &value);
        }
        Ok(text)
    }
}

fn plain(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

/// Failures of a test that goes on after each.
#[derive(Default)]
pub struct Findings(Vec<String>);

impl Findings {
    pub fn add(&mut self, operation: &Operation, what: impl std::fmt::Display) {
        self.0.push(format!("{}: {what}", operation.name));
    }

    /// Notes an answer unless it `is_right`, and returns that.
    pub fn expect(&mut self, operation: &Operation, is_right: bool, what: &str, answer: &Answer) -> bool {
        if !is_right {
            self.add(operation, format_args!("{what}: {} {:.400}", answer.status, answer.text()));
        }
        is_right
    }

    pub fn assert_none(self) {
        assert!(self.0.is_empty(), "{}:\n{}", self.0.len(), self.0.join("\n"));
    }
}
