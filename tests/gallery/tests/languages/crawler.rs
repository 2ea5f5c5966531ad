//! Follows one link of each kind, and then sends one form of each kind with nothing filled in.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use poem::http::{StatusCode, header};

use super::reader::{Reader, attribute};
use super::{lines, sources};
use crate::browser::{Browser, Seen};

/// These forms would end the session of the crawler.
const SIGNING_OUT: [&str; 2] = ["/sign-out", "/account/sessions"];

pub struct Crawler {
    pub reader: Reader,
    /// The routes that have a GET, and whether one of their pages was read.
    routes: BTreeMap<String, bool>,
    skipped: Vec<String>,
    links: VecDeque<String>,
    requested: BTreeSet<String>,
    /// See [`kinds`].
    shown: BTreeSet<String>,
    /// The action and the hidden fields, by the kind of the action.
    forms: BTreeMap<String, (String, Vec<(String, String)>)>,
}

impl Crawler {
    pub fn new() -> Self {
        let code: String = sources("actors/ui/src").into_iter().map(|(_, code)| code).collect();
        let route = |call: &str| {
            let (path, handlers) = call.trim_start().strip_prefix('"')?.split_once("\",")?;
            handlers.trim_start().starts_with("get").then(|| (path.to_owned(), false))
        };
        let routes: BTreeMap<_, _> = code.split(".at(").filter_map(route).collect();
        assert!(routes.len() > 100, "only {} routes were found", routes.len());
        let (links, requested, shown, forms) = Default::default();
        Self { reader: Reader::new(), routes, skipped: lines("skipped.txt"), links, requested, shown, forms }
    }

    pub async fn crawl(&mut self, browser: &mut Browser, starts: &[String]) {
        for url in starts {
            self.read(url, &browser.get(url).await);
        }
        self.follow_links(browser).await;
        // In reverse order, a booking is cancelled after most of its other forms were sent.
        for (action, fields) in std::mem::take(&mut self.forms).into_values().rev() {
            let fields: Vec<_> = fields.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
            let answer = browser.post(&action, &fields).await;
            self.read(&action, &answer);
            if let Some(url) = resolved(&action, &answer.location) {
                self.read(&url, &browser.get(&url).await);
            }
        }
        self.follow_links(browser).await;
        self.forms.clear();
        self.requested.clear();
    }

    async fn follow_links(&mut self, browser: &mut Browser) {
        while let Some(url) = self.links.pop_front() {
            let is_new = kinds(&url).iter().any(|kind| !self.shown.contains(kind));
            if is_new
                && self.route(&url).is_none_or(|route| !self.skipped.contains(&route))
                && !self.skips_query(&url)
            {
                self.read(&url, &browser.get(&url).await);
            }
        }
    }

    fn skips_query(&self, url: &str) -> bool {
        url.split(['?', '&']).skip(1).any(|pair| self.skipped.iter().any(|start| pair.starts_with(start)))
    }

    pub fn read(&mut self, url: &str, seen: &Seen) {
        if seen.status.is_server_error() {
            self.reader.found.insert(url.to_owned(), seen.status.to_string());
        }
        if matches!(seen.status, StatusCode::OK | StatusCode::GONE) {
            self.shown.extend(kinds(url));
            let route = self.route(url);
            self.routes.extend(route.map(|route| (route, true)));
        }
        let mut targets = vec![seen.location.clone()];
        let media_type = seen.headers.get(header::CONTENT_TYPE).map_or("", |value| value.to_str().unwrap());
        if media_type.starts_with("text/csv") {
            self.reader.text(url, &seen.body.replace(';', "\n"));
        } else if media_type.starts_with("text/html") {
            self.reader.html(url, &seen.body);
            targets.extend(tags(&seen.body, "<a").filter_map(|tag| attribute(tag, "href")));
            for form in seen.body.split("<form").skip(1).filter_map(|rest| rest.split("</form>").next()) {
                targets.extend(self.add_form(url, form));
            }
        }
        let links = targets.iter().filter_map(|target| resolved(url, target));
        self.links.extend(links.filter(|link| self.requested.insert(link.clone())));
    }

    /// Returns the address of a form that is a link.
    fn add_form(&mut self, url: &str, form: &str) -> Option<String> {
        let tag = form.split('>').next()?;
        let action =
            attribute(tag, "action").and_then(|to| resolved(url, &to)).unwrap_or_else(|| url.to_owned());
        let hidden = tags(form, "<input").filter(|tag| tag.contains("type=\"hidden\""));
        let fields: Vec<_> =
            hidden.filter_map(|tag| attribute(tag, "name").zip(attribute(tag, "value"))).collect();
        if !tag.contains("method=\"post\"") {
            let pair = |(name, value): &(String, String)| format!("{name}={}", crate::browser::escape(value));
            return Some(format!("{}?{}", path(&action), Vec::from_iter(fields.iter().map(pair)).join("&")));
        }
        if !SIGNING_OUT.contains(&path(&action)) {
            self.forms.entry(kinds(&action).remove(0)).or_insert((action, fields));
        }
        None
    }

    /// The routes that are neither read nor skipped, and the skipped ones that do not exist.
    pub fn missed(&self) -> Vec<&String> {
        let unread =
            self.routes.iter().filter(|(route, is_read)| !**is_read && !self.skipped.contains(route));
        let stale = self.skipped.iter().filter(|one| one.starts_with('/') && !self.routes.contains_key(*one));
        unread.map(|(route, _)| route).chain(stale).collect()
    }

    fn route(&self, url: &str) -> Option<String> {
        let steps: Vec<_> = path(url).split('/').collect();
        let fits = |route: &&String| {
            route.split('/').count() == steps.len()
                && route.split('/').zip(&steps).all(|(own, step)| own == *step || own.starts_with(':'))
        };
        self.routes.keys().filter(fits).min_by_key(|route| route.matches(':').count()).cloned()
    }
}

fn tags<'a>(html: &'a str, start: &'a str) -> impl Iterator<Item = &'a str> {
    html.split(start).skip(1).filter_map(|rest| rest.split('>').next())
}

fn path(url: &str) -> &str {
    url.split('?').next().unwrap()
}

/// The address of a link within the site.
fn resolved(page: &str, link: &str) -> Option<String> {
    let link = link.split('#').next()?;
    match link.chars().next()? {
        '/' => Some(link.to_owned()),
        '?' => Some(format!("{}{link}", path(page))),
        _ => None,
    }
}

/// The path without ids, alone and with each parameter. Keywords count as parameters, and each booking's own page is a kind.
fn kinds(url: &str) -> Vec<String> {
    let is_keyword =
        |text: &&str| text.chars().all(|letter| letter.is_ascii_lowercase() || "-_.".contains(letter));
    let steps = path(url).split('/').map(|step| if is_keyword(&step) { step } else { "*" });
    let page = steps.collect::<Vec<_>>().join("/");
    let pairs = url.split(['?', '&']).filter_map(|pair| pair.split_once('='));
    let mut kinds = vec![page.clone()];
    kinds.extend(
        pairs.map(|(name, value)| format!("{page}?{name}={}", Some(value).filter(is_keyword).unwrap_or("*"))),
    );
    kinds.extend(page.ends_with("/bookings/*").then(|| path(url).to_owned()));
    kinds
}
