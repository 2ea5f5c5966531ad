//! The `pdf` service: stores templates and renders documents from a template and data.
//!
//! A template is Markdown with Jinja values (see [`builtin`] for the built-in templates and their data).
//! Rendering escapes the data for Markdown; `draw` lays out the Markdown and draws the pages.
//!
//! Invariants:
//! - the same template, data and folder of fonts give the same bytes on every machine: no clock, no randomness, no system fonts;
//! - all fonts are embedded;
//! - user-supplied text cannot become Markdown syntax or PDF structure, and nothing is fetched;
//! - documents of a built-in template are made only by the service whose data they show: others get a marked preview or a
//!   refusal, so that nobody forges a receipt;
//! - template size, data size, rendering work and page count are limited, and a refusal names the limit;
//! - a built-in template can be overridden and reset, never lost; a version number is never reused;
//! - an override that fails with the data of a document never prevents that document.
//!
//! Deliberately absent: stored documents (their owners keep the texts of issued ones), images, includes, and characters that none of the fonts has:
//! emoji, rare Chinese characters, and some scripts (`fonts/subset.py` says which). They are drawn as boxes and can be copied,
//! unless [`use_fonts`] has added a font for them.

mod apply;
pub mod builtin;
mod document;
mod draw;
mod query;
mod rest;
mod state;

pub use document::{Purpose, document};
pub use draw::{FontError, use_fonts};
pub use rest::{ALL as PROBLEMS, api};

use contracts::pdf::{Answer, CheckTemplate, Command, Query, Refusal, RenderDocument, Reply, owners};
use contracts::scope;
use group::{Service, View};
use protocol::Principal;

/// The service of each [`group::handler`] in this crate.
type ThisService = Pdf;
type Turn<'a> = group::Turn<'a, Pdf>;

/// The state machine.
#[derive(Debug, Clone, Copy, Default)]
pub struct Pdf;

#[group::handler]
fn render(view: &View<'_>, caller: &Principal, request: RenderDocument) -> Result<Vec<u8>, Refusal> {
    let RenderDocument { template, data_json, issued } = request;
    let purpose = purpose(caller, &template)?;
    let source = query::get(view, &contracts::pdf::GetTemplate { name: template.clone() })?.source;
    document::with_fallback(&template, &source, &data_json, issued.as_deref(), purpose)
}

#[group::handler]
fn check(CheckTemplate { name, source }: CheckTemplate) -> Result<(), Refusal> {
    document::check(&name, &source)
}

impl Service for Pdf {
    type Contract = contracts::pdf::Pdf;
    type Effect = ();
    type Timer = ();
    type Note = ();

    const RULES: u32 = 2;
    const TREES: &[&[group::Declaration]] = &[state::TREES];

    fn apply(&self, turn: &mut Turn<'_>, command: Command) -> Result<Reply, Refusal> {
        command.dispatch(self, turn)
    }

    fn fire(&self, _turn: &mut Turn<'_>, (): ()) {}

    fn query(&self, view: &View<'_>, caller: &Principal, query: Query) -> Result<Answer, Refusal> {
        query.dispatch(self, (view, caller))
    }

    fn violations(&self, view: &View<'_>) -> Vec<String> {
        state::every_template_is_whole(view)
    }
}

/// The rendering rights of `caller` for a template. The owner of a built-in one makes valid documents; whoever manages templates
/// sees a preview of them.
fn purpose(caller: &Principal, template: &str) -> Result<Purpose, Refusal> {
    if builtin::source(template).is_none()
        || caller.as_service().is_some_and(|service| owners(template).contains(&service))
    {
        return Ok(Purpose::Document);
    }
    if caller.has_scope(scope::TEMPLATES_MANAGE) {
        Ok(Purpose::Preview)
    } else {
        Err(Refusal::Reserved(template.to_owned()))
    }
}
