//! The scopes, query parameters and headers that an operation accepts, from its documentation. Unknown query parameters are rejected,
//! because a misspelt filter would return everything. Poem reads the first of several values, and treats a header that is not
//! ASCII as absent; here, both are refused.

use std::collections::HashMap;

use poem::Request;
use poem::http::{HeaderName, Method, header};
use poem_openapi::OpenApi;
use poem_openapi::registry::{MetaOperation, MetaParamIn, MetaSchemaRef, Registry};

use super::weights::accepts;
use super::{ForeignOrigin, Settings};
use crate::caller::bearer_of;
use crate::idempotency::Idempotency;
use crate::problem::{FieldError, Problem, problem_types};
use crate::scope::AND;
use crate::validate;

/// Headers whose values are lists, so that they may be repeated.
const LISTS: [HeaderName; 2] = [header::ACCEPT_LANGUAGE, HeaderName::from_static("prefer")];

/// The maximum number of errors that are reported.
const ERRORS_MAX: usize = 20;

/// The inputs of an operation.
#[derive(Debug, Clone, Default)]
#[allow(clippy::struct_excessive_bools)] // They are independent.
pub(crate) struct Inputs {
    pub idempotency: Idempotency,
    /// A token needs one scope of each list, also if the operation can be used without a token.
    scopes: Vec<Vec<&'static str>>,
    /// Whether it is one of [`Settings::guest_operations`].
    pub is_for_guests: bool,
    /// Whether it is a write to something without a version.
    refuses_if_match: bool,
    query: Vec<QueryParameter>,
    headers: Vec<(HeaderName, String)>,
    /// Whether a request without a token is answered with 401 in any case.
    pub needs_token: bool,
    /// Whether unknown parameters are ignored (RFC 6749, 3.1).
    ignores_unknown: bool,
    /// The media types of successful responses; none if they have no body.
    produces: Vec<&'static str>,
}

#[derive(Debug, Clone)]
struct QueryParameter {
    name: String,
    is_list: bool,
    is_required: bool,
    schema: MetaSchemaRef,
    /// The schemas that it refers to. They are collected at the first use, so that a start does not wait for them.
    registry: fn() -> &'static Registry,
}

/// The inputs of all operations of an API, by path (as in its document) and method.
pub(crate) fn of_api<F: OpenApi>(settings: &Settings) -> HashMap<(String, Method), Inputs> {
    let registry = || validate::schemas_of(std::any::type_name::<F>(), F::register);
    let paths = F::meta().into_iter().flat_map(|api| api.paths);
    let operations = paths.flat_map(|path| {
        let template = path.path;
        path.operations.into_iter().map(move |operation| (template.clone(), operation))
    });
    operations
        .map(|(path, operation)| {
            ((path.clone(), operation.method.clone()), Inputs::of(&path, &operation, settings, registry))
        })
        .collect()
}

fn produced(operation: &MetaOperation) -> Vec<&'static str> {
    let successes = operation.responses.responses.iter();
    let successes =
        successes.filter(|response| response.status.is_some_and(|status| (200..300).contains(&status)));
    successes.flat_map(|response| &response.content).map(|content| content.content_type).collect()
}

impl Inputs {
    fn of(
        path: &str,
        operation: &MetaOperation,
        settings: &Settings,
        registry: fn() -> &'static Registry,
    ) -> Self {
        let takes_if_match = operation.params.iter().any(|parameter| parameter.name == "If-Match");
        let mut inputs = Self {
            idempotency: Idempotency::of(path, operation),
            is_for_guests: operation.operation_id.is_some_and(|id| settings.guest_operations.contains(&id)),
            refuses_if_match: !operation.method.is_safe() && !takes_if_match,
            needs_token: !operation.security.is_empty() && !operation.security.iter().any(HashMap::is_empty),
            ignores_unknown: path.starts_with("/oauth/"),
            produces: produced(operation),
            ..Self::default()
        };
        if let Some(named) = operation.security.iter().find_map(|way| way.get("oauth2")) {
            let named: Vec<_> = named.iter().copied().flat_map(|names| names.split(' ')).collect();
            let granting = |wanted: &[&'static str]| {
                let (found, count) = settings.scopes.granting(wanted);
                found[..count].to_vec()
            };
            inputs.scopes = match named[..] {
                [] => Vec::new(),
                [all] => all.split(AND).map(|one| granting(&[one])).collect(),
                _ => vec![granting(&named)],
            };
        }
        for parameter in &operation.params {
            match parameter.in_type {
                MetaParamIn::Query => {
                    let is_list =
                        matches!(&parameter.schema, MetaSchemaRef::Inline(schema) if schema.ty == "array");
                    inputs.query.push(QueryParameter {
                        name: parameter.name.clone(),
                        is_list,
                        is_required: parameter.required,
                        schema: parameter.schema.clone(),
                        registry,
                    });
                }
                MetaParamIn::Header => {
                    let name = HeaderName::try_from(parameter.name.to_ascii_lowercase());
                    inputs.headers.extend(name.map(|name| (name, parameter.name.clone())));
                }
                _ => {}
            }
        }
        inputs
    }

    /// Checks a request against the documentation. `query` are the decoded parameters.
    ///
    /// # Errors
    /// 403 when the token lacks a scope; 406 when the client accepts no successful response; 400 with every parameter that is unknown,
    /// repeated, missing or against its schema, and every header that cannot be read; 412 for a version of something that has none.
    pub(crate) fn check(&self, request: &Request, query: &[(String, String)]) -> Result<(), Problem> {
        // 401 has precedence. The operation returns it.
        if self.lacks_token(request) {
            return Ok(());
        }
        self.check_scopes(request)?;
        self.check_accept(request)?;
        let mut errors = Vec::new();
        if !self.ignores_unknown {
            self.check_query(query, &mut errors);
        }
        for (header, name) in &self.headers {
            let mut values = request.headers().get_all(header).iter();
            let first = values.next();
            if first.is_some_and(|value| value.to_str().is_err()) {
                errors.push(FieldError::named(
                    "",
                    name,
                    "wrong-format",
                    "contains characters that are not visible ASCII",
                ));
            }
            if values.next().is_some() && !LISTS.contains(header) {
                errors.push(FieldError::named("", name, "repeated", "given more than once"));
            }
        }
        if !errors.is_empty() {
            return Err(Problem::new(&problem_types::INVALID).fields(errors));
        }
        if self.refuses_if_match && request.headers().get_all(header::IF_MATCH).iter().any(|tag| tag != "*") {
            let detail = "This operation changes nothing that has a version. Send it without If-Match.";
            return Err(Problem::new(&problem_types::PRECONDITION_FAILED).detail(detail));
        }
        Ok(())
    }

    /// Whether the response depends on `Accept-Language`.
    pub(crate) fn takes_language(&self) -> bool {
        self.headers.iter().any(|(name, _)| name == header::ACCEPT_LANGUAGE)
    }

    /// Whether the operation will answer with 401.
    pub(crate) fn lacks_token(&self, request: &Request) -> bool {
        self.needs_token && !request.headers().contains_key(header::AUTHORIZATION)
    }

    /// A token that claims a scope falsely is refused by the group that verifies it.
    fn check_scopes(&self, request: &Request) -> Result<(), Problem> {
        let token = bearer_of(request).filter(|_| !self.scopes.is_empty());
        let Some(caller) = token.and_then(token::unverified_principal) else { return Ok(()) };
        if caller.is_guest_token() && !self.is_for_guests {
            let detail = "A guest's token is only for the guest's own bookings.";
            return Err(Problem::new(&problem_types::INSUFFICIENT_SCOPE).detail(detail));
        }
        // Otherwise any site could hand tokens to its readers' browsers, and so book with the limits of all their addresses. A client
        // in its own name has no limits by address.
        if let Some(ForeignOrigin(origin)) = request.data::<ForeignOrigin>()
            && self.is_for_guests
            && !request.method().is_safe()
            && caller.subject != caller.client_id
            && !caller.resources.contains(origin)
        {
            let detail = "A page of this origin needs a guest's token of a hotel that has the origin in its `website_origins`.";
            return Err(Problem::new(&problem_types::FORBIDDEN).detail(detail));
        }
        let lacking = self.scopes.iter().find(|any| !any.iter().any(|scope| caller.has_scope(scope)));
        lacking.map_or(Ok(()), |any| Err(Problem::insufficient_scope(any)))
    }

    /// Checks that the client accepts a successful response.
    ///
    /// # Errors
    /// 406.
    fn check_accept(&self, request: &Request) -> Result<(), Problem> {
        // A list that cannot be read is ignored.
        let mut accepted = request
            .headers()
            .get_all(header::ACCEPT)
            .iter()
            .filter_map(|value| value.to_str().ok())
            .peekable();
        let acceptable = self.produces.is_empty()
            || accepted.peek().is_none()
            || accepted.any(|list| {
                list.trim().is_empty() || self.produces.iter().any(|media_type| accepts(list, media_type))
            });
        if acceptable {
            return Ok(());
        }
        let detail = format!("This operation responds with {}.", self.produces.join(" or "));
        Err(Problem::new(&problem_types::NOT_ACCEPTABLE).detail(detail))
    }

    fn check_query(&self, query: &[(String, String)], errors: &mut Vec<FieldError>) {
        for (at, (name, value)) in query.iter().enumerate() {
            let known = self.query.iter().find(|parameter| parameter.name == *name);
            let mut earlier = query[..at].iter().filter(|(other, _)| other == name);
            let (code, detail) = match known {
                // Reported once.
                None if earlier.next().is_some() => continue,
                None => ("unknown-member", "not a known parameter"),
                Some(parameter) if !parameter.is_list && earlier.next().is_some() => {
                    ("repeated", "given more than once")
                }
                Some(_) if value.contains(char::REPLACEMENT_CHARACTER) => ("wrong-format", "not UTF-8 text"),
                Some(QueryParameter { is_list: false, schema, registry, .. }) => {
                    errors.extend(validate::parameter(registry(), schema, name, value));
                    continue;
                }
                Some(_) => continue,
            };
            let error = FieldError::named("", name, code, detail);
            if errors.len() < ERRORS_MAX && !errors.contains(&error) {
                errors.push(error);
            }
        }
        let is_missing =
            |known: &&QueryParameter| known.is_required && query.iter().all(|(name, _)| *name != known.name);
        let missing = self.query.iter().filter(is_missing);
        errors.extend(missing.map(|known| FieldError::named("", &known.name, "missing", "missing")));
    }
}
