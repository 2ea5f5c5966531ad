//! The contract of `pdf`: stores templates and renders documents from a template and data.

use protocol::{Access, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use crate::scope;

/// The longest template, in bytes.
pub const SOURCE_BYTES_MAX: usize = 64 * 1024;
/// The longest data of a document, in bytes of JSON.
pub const DATA_BYTES_MAX: usize = 256 * 1024;
/// The longest name of a template, in characters.
pub const NAME_CHARS_MAX: usize = 64;
/// Pages of a document.
pub const PAGES_MAX: usize = 50;
/// Templates that are kept, beside the built-in ones.
pub const TEMPLATES_MAX: usize = 500;

/// The built-in template of a booking's confirmation.
pub const CONFIRMATION: &str = "confirmation";
/// The built-in template of a payment's receipt.
pub const RECEIPT: &str = "receipt";
/// The built-in template of a refund receipt.
pub const REFUND_RECEIPT: &str = "refund-receipt";
/// The built-in template of an invoice, and of the credit note that cancels one. Issued invoices never change, so it cannot be overridden.
pub const INVOICE: &str = "tax-invoice";
/// The built-in template of a hotel's report.
pub const REPORT: &str = "report";
/// The built-in template of a hotel's emergency list.
pub const EMERGENCY_LIST: &str = "emergency-list";

/// Whether there is a built-in template of this name.
pub fn is_built_in(name: &str) -> bool {
    [CONFIRMATION, RECEIPT, REFUND_RECEIPT, INVOICE, REPORT, EMERGENCY_LIST].contains(&name)
}

/// The services whose data a built-in template shows. Only they render documents from it that are valid: everyone else could
/// forge a receipt.
pub fn owners(built_in: &str) -> &'static [&'static str] {
    match built_in {
        CONFIRMATION | INVOICE => &["reservations"],
        REPORT | EMERGENCY_LIST => &["reservations", "ui"],
        // The pages render receipts from the data that `payments` supplies.
        _ => &["payments", "ui"],
    }
}

/// A template, without its source.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Summary {
    /// The name by which documents refer to it.
    pub name: String,
    /// Changes with each edit, and is never reused for any template; 0 for an unmodified built-in template.
    pub version: u64,
    /// Whether there is a built-in template of this name.
    pub built_in: bool,
    /// When it was last changed; never for a built-in one as it came.
    pub updated_at: Option<Timestamp>,
}

/// A template and its source.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Template {
    /// All but the source.
    pub summary: Summary,
    /// Markdown with Jinja values.
    pub source: String,
}

/// The domain's "no".
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum Refusal {
    /// No template of this name.
    #[error("there is no template with this name")]
    NoTemplate,
    /// A name that a template cannot have.
    #[error(
        "a template's name is 1 to {NAME_CHARS_MAX} lower-case letters, digits, `-` and `_`, and begins with a letter"
    )]
    BadName,
    /// A template that cannot be used. Only queries refuse with it, because versions of the template engine differ.
    #[error("the template cannot be used{}: {reason}", at(*.line))]
    BadTemplate {
        /// The line, from 1, where it is known.
        line: Option<u32>,
        /// In the words of the template engine.
        reason: String,
    },
    /// Data that is no JSON object.
    #[error("the data cannot be read: {0}")]
    BadData(BadData),
    /// The template needs a value that is missing from the data or has another type. Only queries refuse with it.
    #[error("the data does not fit the template{}: {reason}", at(*.line))]
    DataMismatch {
        /// The template's line, from 1, where it is known.
        line: Option<u32>,
        /// In the words of the template engine; names the field.
        reason: String,
    },
    /// A limit was reached.
    #[error("limit exceeded: {0}")]
    TooLarge(Excess),
    /// The template was changed since it was read.
    #[error("the template has changed in the meantime")]
    Changed {
        /// The version now; none where there is no such template.
        version: Option<u64>,
    },
    /// A built-in template that was never overridden stays.
    #[error("a built-in template can be overridden but not deleted")]
    BuiltIn,
    /// As many templates as are kept.
    #[error("at most {TEMPLATES_MAX} templates can be stored")]
    TooMany,
    /// A built-in template, which only the service whose data it shows renders.
    #[error("documents of the built-in template `{0}` are made only by the service whose data it shows")]
    Reserved(String),
}

/// Why the data of a document cannot be read.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum BadData {
    /// Line and column are counted from 1.
    #[error("invalid JSON at line {line}, column {column}")]
    NotJson { line: u32, column: u32 },
    #[error("not a JSON object")]
    NotAnObject,
}

/// The limit that a template, its data or its document exceeds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum Excess {
    #[error("the template is longer than {bytes_max} bytes")]
    Template { bytes_max: u32 },
    #[error("the data is longer than {bytes_max} bytes")]
    Data { bytes_max: u32 },
    #[error("the template exceeds its work limit")]
    Work,
    /// The text that the template produces.
    #[error("the output exceeds its limit")]
    Output,
    #[error("the document would have more than {max} pages")]
    Pages { max: u32 },
    #[error("lists and quotes are nested too deeply")]
    Nesting,
    #[error("a table has more than {max} columns")]
    Columns { max: u32 },
    /// The drawing library ran out of memory, or wrote something unexpected.
    #[error("the document cannot be written")]
    Drawing,
}

fn at(line: Option<u32>) -> String {
    line.map(|line| format!(", line {line}")).unwrap_or_default()
}

/// Creates or replaces a template. A built-in template is overridden until the override is deleted.
///
/// The sender has checked the template with [`CheckTemplate`]: whether one can be used depends on the version of the template
/// engine, and a turn may not. Documents of a template that cannot be used are refused.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = StoredTemplate, route = Route::SINGLE, access = Access::scopes(&[scope::TEMPLATES_MANAGE]).sensitive())]
pub struct PutTemplate {
    /// Lower-case letters, digits, `-` and `_`; begins with a letter.
    pub name: String,
    /// Markdown with Jinja expressions.
    pub source: String,
    /// The version that the template must have; 0 for a built-in template without an override.
    pub expected_version: Option<u64>,
}

/// The reply to [`PutTemplate`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoredTemplate {
    pub template: Summary,
    /// Whether there was no template of this name before.
    pub created: bool,
}

/// Deletes a template. A built-in template that was overridden applies again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = DeletedTemplate,
    route = Route::SINGLE,
    access = Access::scopes(&[scope::TEMPLATES_MANAGE]),
)]
pub struct DeleteTemplate {
    pub name: String,
    /// As in [`PutTemplate`].
    pub expected_version: Option<u64>,
}

/// The reply to [`DeleteTemplate`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeletedTemplate {
    /// Whether a built-in template of this name applies now.
    pub reset: bool,
}

/// Lists templates by name, built-in ones included.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = TemplatePage, route = Route::SINGLE, access = Access::scopes(&[scope::TEMPLATES_MANAGE]))]
pub struct ListTemplates {
    /// Only those whose name sorts after this one.
    pub after: Option<String>,
    /// The largest number of templates, 1 to 100.
    pub limit: u16,
}

/// The reply to [`ListTemplates`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TemplatePage {
    pub items: Vec<Summary>,
    /// `after` of the next page; none on the last page.
    pub next: Option<String>,
}

/// Reads one template with its source.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Template, route = Route::SINGLE, access = Access::scopes(&[scope::TEMPLATES_MANAGE]))]
pub struct GetTemplate {
    pub name: String,
}

/// Checks whether a template can be used, before it is stored.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::scopes(&[scope::TEMPLATES_MANAGE]), heavy)]
pub struct CheckTemplate {
    pub name: String,
    /// As in [`PutTemplate`].
    pub source: String,
}

/// Renders a document. The same template and data give the same bytes.
///
/// A built-in template is rendered for its [`owners`], and as a preview, marked as such on each page, for whoever manages
/// templates. For all others it is refused.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    // The bytes of the PDF file.
    reply = Vec<u8>,
    route = Route::SINGLE,
    access = Access::scopes(&[scope::DOCUMENTS]).or_services(&["reservations", "payments", "ui"]), heavy)]
pub struct RenderDocument {
    /// The template's name.
    pub template: String,
    /// A JSON object.
    pub data_json: String,
    /// The Markdown that the built-in template gave when the document was issued. For its owners, it is drawn in place of that template.
    pub issued: Option<String>,
}

protocol::contract! {
    /// The service `pdf`.
    pub struct Pdf = "pdf";
    refusal Refusal;

    /// Commands, stored by position.
    #[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
    pub enum Command {
        PutTemplate,
        DeleteTemplate,
    }

    /// Replies to commands, stored by position.
    #[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
    pub enum Reply { Stored(StoredTemplate), Deleted(DeletedTemplate) }

    /// Queries.
    #[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
    pub enum Query { ListTemplates, GetTemplate, RenderDocument, CheckTemplate }

    /// Replies to queries.
    #[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
    pub enum Answer { Templates(TemplatePage), Template(Template), Document(Vec<u8>), Checked(()) }
}
