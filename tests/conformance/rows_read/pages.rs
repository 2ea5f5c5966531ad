//! The routes of the pages, and requests to them as a browser sends them.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::LazyLock;

use regex::Regex;
use serde::Deserialize;
use test_support::{Answer, RequestBuilder};

use super::server::Server;
use crate::conformance::scene::Scene;
use crate::conformance::stage::Stage;

static CONTROL: LazyLock<Regex> =
    LazyLock::new(|| Regex::new("(?s)<input [^>]*>|<select .*?</select>|<textarea .*?</textarea>").unwrap());
static TAG: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"(<[^>]*>|\s)+").unwrap());

/// See the comments in `pages.toml`.
#[derive(Clone, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Page {
    pub after: Option<Vec<String>>,
    pub by: Option<String>,
    pub url: Option<String>,
    from: Option<String>,
    form: String,
    with: BTreeMap<String, String>,
    confirm: Option<String>,
    files: BTreeMap<String, String>,
    keep: BTreeMap<String, String>,
    mail: Option<String>,
    status: Option<u16>,
    reads: bool,
}

/// Each route in the source of the pages with each of its methods: `GET /desk/:hotel`.
pub fn routes() -> BTreeSet<String> {
    let route = Regex::new(r#"^\s*(?:format!\()?"(/[^"]*)"\)?,\s*(get(?:\([\w:]+\)|_and_))?\s*\.?(post\()?"#)
        .unwrap();
    let mut found = BTreeSet::new();
    for call in source(&test_support::workspace().join("actors/ui/src")).split(".at(").skip(1) {
        let Some(parts) = route.captures(call) else { continue };
        let methods = [parts.get(2).map(|_| "GET"), parts.get(3).map(|_| "POST")];
        assert!(methods.iter().any(Option::is_some), "the methods of {} are unknown", &parts[1]);
        found.extend(methods.into_iter().flatten().map(|method| format!("{method} {}", &parts[1])));
    }
    assert!(found.len() > 200, "only {} routes were found", found.len());
    found
}

impl Page {
    /// The request for the page. A POST has the values of its form, as the page before it shows them.
    pub async fn request(&self, scene: &mut Scene<Server>, is_post: bool) -> Result<RequestBuilder, String> {
        let (url, browser) = (scene.text(self.url.as_ref().unwrap()).await?, scene.server.visitor());
        if !is_post {
            return Ok(self.with_cookie(scene, browser.get(&url)));
        }
        let mut fields = self.shown_fields(scene, &url).await?;
        fields.retain(|(name, _)| !self.with.contains_key(name));
        for (name, value) in &self.with {
            fields.push((name.clone(), scene.text(value).await?));
        }
        if let Some(button) = &self.confirm {
            let preview = self.post(scene, &url, &fields).await?.await;
            let html = preview.text();
            let mut forms = html.split("<form").filter_map(|rest| rest.split("</form>").next());
            let form = forms.find(|form| form.contains("name=\"reviewed\""));
            fields = form.map(self::fields).ok_or_else(|| format!("no preview on {}", summary(&preview)))?;
            fields.push((button.clone(), "1".to_owned()));
        }
        self.post(scene, &url, &fields).await
    }

    async fn post(
        &self,
        scene: &mut Scene<Server>,
        url: &str,
        fields: &[(String, String)],
    ) -> Result<RequestBuilder, String> {
        let browser = scene.server.visitor();
        if self.files.is_empty() {
            let fields: Vec<_> = fields.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
            return Ok(self.with_cookie(scene, browser.form(url, &fields)));
        }
        let head = |name: &str| format!("--boundary\r\nContent-Disposition: form-data; name=\"{name}\"");
        let mut body = Vec::new();
        for (name, value) in fields {
            body.extend(format!("{}\r\n\r\n{value}\r\n", head(name)).bytes());
        }
        for (name, content) in &self.files {
            body.extend(format!("{}; filename=\"file\"\r\n\r\n", head(name)).bytes());
            let content = scene.text(content).await?.into_bytes();
            body.extend(data_encoding::BASE64.decode(&content).unwrap_or(content));
            body.extend(b"\r\n");
        }
        body.extend(b"--boundary--\r\n");
        let request = browser.request(reqwest::Method::POST, url);
        Ok(self.with_cookie(scene, request.bytes("multipart/form-data; boundary=boundary", body)))
    }

    /// Checks that the request has done its work, and keeps its variables. A refused form redirects too, so its commands decide.
    pub async fn finish(
        &self,
        scene: &mut Scene<Server>,
        is_post: bool,
        answer: Answer,
    ) -> Result<(), String> {
        let outcomes = scene.server.served.take_outcomes().await;
        self.keep_cookie(scene, &answer);
        let has_written = !outcomes.is_empty() && outcomes.iter().all(Result::is_ok);
        let (status, location) = (answer.status, answer.header("location").to_owned());
        if status == self.status.unwrap_or(if is_post { 303 } else { 200 })
            && (!is_post || self.reads || has_written)
        {
            scene.values.insert("location".to_owned(), location);
            return scene.keep(&self.keep, self.mail.as_deref(), &answer).await;
        }
        let shown = if location.starts_with('/') {
            self.with_cookie(scene, scene.server.visitor().get(&location)).await
        } else {
            answer
        };
        Err(format!("{status} after the commands {outcomes:?}; {}", summary(&shown)))
    }

    /// The text of the page at which a browser arrives with this answer. Its cookie is not kept.
    pub async fn text_after(&self, scene: &Scene<Server>, mut answer: Answer) -> String {
        let mut cookie = scene.values.get(self.by.as_ref().unwrap()).cloned().unwrap_or_default();
        while answer.header("location").starts_with('/') {
            if let Some((new, _)) = answer.header("set-cookie").split_once(';') {
                new.clone_into(&mut cookie);
            }
            answer = scene.server.visitor().get(answer.header("location")).header("cookie", &cookie).await;
        }
        format!("{} {}", answer.status, TAG.replace_all(&answer.text(), " "))
    }

    /// Opens the page with the form that is sent to `url`.
    async fn shown_fields(
        &self,
        scene: &mut Scene<Server>,
        url: &str,
    ) -> Result<Vec<(String, String)>, String> {
        let path = |url: &str| url.split(['?', '#']).next().unwrap().to_owned();
        let from = match self.from.as_deref() {
            Some(up) if up.starts_with("..") => {
                url.rsplitn(up.matches("..").count() + 1, '/').last().unwrap().to_owned()
            }
            other => scene.text(other.unwrap_or(url)).await?,
        };
        let shown = self.with_cookie(scene, scene.server.visitor().get(&from)).await;
        self.keep_cookie(scene, &shown);
        let is_wanted = |form: &&str| {
            let tag = form.split('>').next().unwrap();
            let action = attribute(tag, "action").filter(|action| action.starts_with('/'));
            let matches = if self.form.is_empty() {
                path(action.as_ref().unwrap_or(&from)) == path(url)
            } else {
                form.contains(&self.form)
            };
            matches && tag.contains("method=\"post\"")
        };
        let html = shown.text();
        let form =
            html.split("<form").skip(1).filter_map(|rest| rest.split("</form>").next()).find(is_wanted);
        form.map(fields).ok_or_else(|| format!("no such form on {}", summary(&shown)))
    }

    fn with_cookie(&self, scene: &Scene<Server>, request: RequestBuilder) -> RequestBuilder {
        match scene.values.get(self.by.as_ref().unwrap()) {
            Some(cookie) => request.header("cookie", cookie),
            None => request,
        }
    }

    fn keep_cookie(&self, scene: &mut Scene<Server>, answer: &Answer) {
        if let Some((cookie, _)) = answer.header("set-cookie").split_once(';') {
            scene.values.insert(self.by.clone().unwrap(), cookie.to_owned());
        }
    }
}

/// The values that a browser would send.
fn fields(form: &str) -> Vec<(String, String)> {
    let field = |control: &str| {
        let (tag, content) = control.split_once('>')?;
        let value = match attribute(tag, "type").as_deref() {
            Some("file") => return None,
            Some("checkbox" | "radio") if !tag.contains(" checked") => return None,
            _ if tag.starts_with("<select") => {
                let mut options = content.split("<option").skip(1);
                attribute(
                    options.clone().find(|option| option.contains(" selected")).or(options.next())?,
                    "value",
                )?
            }
            _ => {
                attribute(tag, "value").unwrap_or_else(|| unescaped(content.trim_end_matches("</textarea>")))
            }
        };
        Some((attribute(tag, "name")?, value))
    };
    CONTROL.find_iter(form).filter_map(|control| field(control.as_str())).collect()
}

fn attribute(tag: &str, name: &str) -> Option<String> {
    tag.split_once(&format!(" {name}=\""))?.1.split('"').next().map(unescaped)
}

fn unescaped(text: &str) -> String {
    let entities =
        [("&#x2f;", "/"), ("&#x27;", "'"), ("&quot;", "\""), ("&lt;", "<"), ("&gt;", ">"), ("&amp;", "&")];
    entities.iter().fold(text.to_owned(), |text, (entity, plain)| text.replace(entity, plain))
}

/// The beginning of a page's text and the names of its fields, for an error message.
fn summary(page: &Answer) -> String {
    let html = page.text();
    let main = &html[html.find("<main").unwrap_or(0)..];
    let names: BTreeSet<_> = main.split('<').filter_map(|tag| attribute(tag, "name")).collect();
    let (text, names) = (TAG.replace_all(main, " "), Vec::from_iter(names).join(" "));
    format!("{} {} {}:{text:.400} [{names:.400}]", page.request_line, page.status, page.header("location"))
}

/// The text of all files below a path.
fn source(path: &Path) -> String {
    match std::fs::read_dir(path) {
        Ok(entries) => entries.map(|entry| source(&entry.unwrap().path())).collect(),
        Err(_) => std::fs::read_to_string(path).unwrap(),
    }
}
