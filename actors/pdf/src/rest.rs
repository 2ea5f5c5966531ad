//! The REST API: templates and documents.

use api_types::{Body, scope};
use contracts::pdf::{
    CheckTemplate, DeleteTemplate, GetTemplate, ListTemplates, Pdf, PutTemplate, Refusal, RenderDocument,
    Summary,
};
use edge::{
    ApiError, Cursor, Cursors, Expected, Instant, Json, Limit, NoContent, Page, Problem, SignedIn, WithETag,
    problem_types,
};
use input::{Input, Map, Secret, Text, Value};
use poem_openapi::param::{Path, Query};
use poem_openapi::{Object, OpenApi, Tags};
use protocol::{Timestamp, Variant};

edge::problems! {
    /// The template is invalid.
    BAD_TEMPLATE = "bad-template", "The template cannot be used", 422;
    /// The data lacks a field that the template needs.
    DATA_MISMATCH = "data-mismatch", "The data does not fit the template", 422;
    /// The document exceeds a limit.
    DOCUMENT_TOO_LARGE = "document-too-large", "The document would be too large", 422;
}

#[derive(Tags)]
enum Tag {
    /// Documents and their templates
    Documents,
}

/// A template, without its source.
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub struct TemplateSummary {
    /// The name of the template.
    name: String,
    /// Whether a built-in template has this name.
    built_in: bool,
    /// Whether it overrides a built-in template.
    overridden: bool,
    /// When it was last changed; absent for an unchanged built-in template.
    #[oai(skip_serializing_if_is_none)]
    updated_at: Option<Instant>,
}

/// A template.
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub struct Template {
    #[oai(flatten)]
    summary: TemplateSummary,
    /// Markdown with Jinja values.
    source: String,
}

/// A template to store.
#[derive(Input)]
pub struct TemplateCreate {
    /// Markdown with Jinja values: `{{ hotel.name }}`, `{% for … %}`, `{{ total|money }}`; at most 64 KiB.
    ///
    /// White space matters in Markdown, and only a `Secret` keeps all of it.
    #[input(Secret<1, 65_536>)]
    source: String,
}

/// A document to render.
#[derive(Input)]
pub struct DocumentCreate {
    /// The template's name.
    #[input(Text<1, 64>)]
    template: String,
    /// The data of the template; at most 256 KiB. Amounts are `{"amount": minor units, "currency": "EUR"}`.
    data: Map<String, Value>,
}

/// The API of `pdf`.
pub fn api(client: group::Client, cursors: Cursors) -> impl OpenApi {
    Api { client, cursors }
}

struct Api {
    client: group::Client,
    cursors: Cursors,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Documents")]
impl Api {
    /// Templates
    ///
    /// Sorted by name, including built-in templates.
    #[oai(path = "/templates", method = "get", operation_id = "listTemplates")]
    async fn list(
        &self,
        #[oai(scope = "scope::TEMPLATES_MANAGE")] caller: SignedIn,
        /// Only if changed at or after this instant, which excludes built-in templates that were never changed
        updated_since: Query<Option<Instant>>,
        limit: Query<Limit>,
        cursor: Query<Option<Cursor>>,
    ) -> Result<Json<Page<TemplateSummary>>, ApiError> {
        let updated_since = updated_since.0.map(Timestamp::from);
        let list = ("listTemplates", updated_since);
        let cursors = self.cursors.of(&caller);
        let after: Option<String> = cursors.decode(&list, cursor.0)?;
        let caller = &caller;
        let read = |after: Option<String>| async move {
            let page = self.call(caller, ListTemplates { after, limit: Limit::MAX }).await?;
            Ok::<_, ApiError>((page.items, page.next.is_some()))
        };
        let matches = |template: &Summary| {
            updated_since.is_none_or(|since| template.updated_at.is_some_and(|at| at >= since))
        };
        let name = |template: &Summary| template.name.clone();
        let (items, next) = edge::read_matching(limit.0.get(), after, name, matches, read).await?;
        let next_cursor = next.map(|next| cursors.encode(&list, &next));
        Ok(Json(Page::new(items.into_iter().map(TemplateSummary::from).collect(), next_cursor)))
    }

    /// Get a template
    ///
    /// With its source. For a built-in template that was not overridden, that of this version of the server.
    #[oai(path = "/templates/:name", method = "get", operation_id = "getTemplate")]
    async fn get(
        &self,
        #[oai(scope = "scope::TEMPLATES_MANAGE")] caller: SignedIn,
        /// The template's name
        #[oai(validator(max_length = 64))]
        name: Path<String>,
    ) -> Result<WithETag<Template>, ApiError> {
        let template = self.call(&caller, GetTemplate { name: name.0 }).await?;
        Ok(WithETag::new(template.summary.version, with_source(template.summary, template.source)))
    }

    /// Store a template
    ///
    /// Creates or replaces the template. A built-in template is overridden until the stored one is deleted. Its replacement
    /// is rendered with sample data first, and refused if that fails. If it fails later with the data of a booking, that document
    /// is made with the built-in template, and the server logs a warning.
    #[oai(path = "/templates/:name", method = "put", operation_id = "putTemplate")]
    async fn put(
        &self,
        #[oai(scope = "scope::TEMPLATES_MANAGE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expected_version): Expected<u64>,
        /// The template's name: lower-case letters, digits, `-` and `_`
        #[oai(validator(max_length = 64))]
        name: Path<String>,
        template: Body<TemplateCreate>,
    ) -> Result<WithETag<Template>, ApiError> {
        let source = template.0.source;
        self.call(&caller, CheckTemplate { name: name.0.clone(), source: source.clone() }).await?;
        let request = PutTemplate { name: name.0, source: source.clone(), expected_version };
        let template = self.call(&caller, request).await?.template;
        Ok(WithETag::new(template.version, with_source(template, source)))
    }

    /// Delete a template
    ///
    /// An overridden built-in template is restored. A built-in template itself cannot be deleted (409).
    #[oai(path = "/templates/:name", method = "delete", operation_id = "deleteTemplate")]
    async fn delete(
        &self,
        #[oai(scope = "scope::TEMPLATES_MANAGE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expected_version): Expected<u64>,
        /// The template's name
        #[oai(validator(max_length = 64))]
        name: Path<String>,
    ) -> Result<NoContent, ApiError> {
        self.call(&caller, DeleteTemplate { name: name.0, expected_version }).await?;
        Ok(NoContent)
    }

    /// Render a document
    ///
    /// The same template and data give the same file, byte for byte. The built-in templates (`confirmation`, `receipt`, …) are
    /// rendered by the services whose data they show. A caller with the scope `templates:manage` gets a preview of them, which is
    /// marked as one on each page; for all others they are refused (403).
    #[oai(path = "/documents", method = "post", operation_id = "createDocument")]
    async fn document(
        &self,
        #[oai(scope = "scope::DOCUMENTS")] caller: SignedIn,
        document: Body<DocumentCreate>,
    ) -> Result<edge::Pdf, ApiError> {
        let DocumentCreate { template, data } = document.0;
        let name = format!("{template}.pdf");
        let data_json = Value::Object(data).to_string();
        let rendered =
            self.client.call(&caller.0.call(), RenderDocument { template, data_json, issued: None }).await;
        let bytes = rendered.map_err(|failure| edge::api_error(failure, document_problem))?;
        Ok(edge::Pdf { name, bytes })
    }
}

impl Api {
    async fn call<M: Variant<Contract = Pdf>>(
        &self,
        caller: &SignedIn,
        request: M,
    ) -> Result<M::Reply, ApiError> {
        let reply = self.client.call(&caller.0.call(), request).await;
        reply.map_err(|failure| edge::api_error(failure, problem))
    }
}

/// The problem of a refusal in requests about templates.
fn problem(refusal: Refusal) -> Problem {
    let text = refusal.to_string();
    match refusal {
        Refusal::NoTemplate => {
            Problem::new(&problem_types::NOT_FOUND).detail("There is no template with this name.")
        }
        Refusal::BadName => Problem::new(&problem_types::INVALID).field("/name", "wrong-format", text),
        Refusal::BadTemplate { line, reason } => {
            with_line(Problem::new(&BAD_TEMPLATE), "/source", line, reason)
        }
        Refusal::BadData(_) => Problem::new(&problem_types::INVALID).field("/data", "wrong-format", text),
        Refusal::DataMismatch { line, reason } => {
            with_line(Problem::new(&DATA_MISMATCH), "/data", line, reason)
        }
        Refusal::TooLarge(excess) => Problem::new(&DOCUMENT_TOO_LARGE).detail(excess.to_string()),
        Refusal::Changed { .. } => {
            Problem::new(&problem_types::PRECONDITION_FAILED).detail("Fetch the template again.")
        }
        Refusal::BuiltIn => Problem::new(&problem_types::CONFLICT)
            .detail("A built-in template can be overridden, but not deleted."),
        Refusal::TooMany => Problem::new(&problem_types::CONFLICT)
            .detail("No more templates can be stored; delete one first."),
        Refusal::Reserved(_) => Problem::new(&problem_types::FORBIDDEN).detail(format!(
            "{text}. The scope templates:manage shows a preview; store a template under a name of its own."
        )),
    }
}

/// The problem of a refusal in requests for documents, where the template is a field of the request.
fn document_problem(refusal: Refusal) -> Problem {
    match refusal {
        Refusal::NoTemplate => Problem::new(&problem_types::UNPROCESSABLE).field(
            "/template",
            "unknown-name",
            "there is no such template",
        ),
        Refusal::BadTemplate { line, reason } => {
            with_line(Problem::new(&BAD_TEMPLATE), "/template", line, reason)
        }
        refusal => problem(refusal),
    }
}

fn with_line(problem: Problem, pointer: &str, line: Option<u32>, reason: String) -> Problem {
    match line {
        Some(line) => problem.with("line", &line).field(
            pointer,
            "template-error",
            format!("line {line} of the template: {reason}"),
        ),
        None => problem.field(pointer, "template-error", reason),
    }
}

impl From<Summary> for TemplateSummary {
    fn from(template: Summary) -> Self {
        let Summary { name, version, built_in, updated_at } = template;
        Self { name, built_in, overridden: built_in && version > 0, updated_at: updated_at.map(Into::into) }
    }
}

fn with_source(template: Summary, source: String) -> Template {
    Template { summary: template.into(), source }
}
