//! Client authentication with `Authorization: Basic`, or with `client_id` and `client_secret` in the form (RFC 6749
//! §2.3.1).

use contracts::auth::{ClientAuthentication, UI_CLIENT, client_secret_hash};
use data_encoding::BASE64;
use edge::{ClientAddress, Parameters};
use poem::http::header;
use poem::{Request, RequestBody};
use poem_openapi::registry::{MetaSecurityScheme, Registry};
use poem_openapi::{ApiExtractor, ApiExtractorType, ExtractParamOptions};
use visitor::attempts::AttemptRefused;

use super::error::OAuthError;
use super::{Context, registration};

/// The longest id or secret, in bytes.
const BYTES_MAX: usize = 256;

/// Documents how the clients of an operation authenticate. [`authenticate_client`] does it, because it needs the form.
pub(super) struct ClientSecret;

impl<'a> ApiExtractor<'a> for ClientSecret {
    const TYPES: &'static [ApiExtractorType] = &[ApiExtractorType::SecurityScheme];
    type ParamType = ();
    type ParamRawType = ();

    fn register(registry: &mut Registry) {
        let scheme = MetaSecurityScheme {
            ty: "http",
            description: Some(
                "The id and secret of an OAuth client (RFC 6749, 2.3.1). They can be `client_id` and `client_secret` of the form \
                 instead. Public clients have no secret.",
            ),
            name: None,
            key_in: None,
            scheme: Some("basic"),
            bearer_format: None,
            flows: None,
            openid_connect_url: None,
        };
        registry.create_security_scheme("client", scheme);
    }

    fn security_schemes() -> Vec<&'static str> {
        vec!["client"]
    }

    fn has_security_fallback() -> bool {
        true
    }

    async fn from_request(
        _request: &'a Request,
        _body: &mut RequestBody,
        _options: ExtractParamOptions<()>,
    ) -> poem::Result<Self> {
        Ok(Self)
    }
}

/// The client's authentication with a hashed secret. The group verifies it.
fn authenticate_client(request: &Request, form: &Parameters) -> Result<ClientAuthentication, OAuthError> {
    let (client_id, secret) = match request.headers().get(header::AUTHORIZATION) {
        Some(value) => {
            if form.get("client_secret").is_some() {
                return Err(OAuthError::invalid_request("Use one method of client authentication only."));
            }
            let (id, secret) = basic(value.as_bytes()).ok_or_else(OAuthError::invalid_client)?;
            if form.get("client_id").is_some_and(|named| named != id) {
                return Err(OAuthError::invalid_request(
                    "`client_id` differs from the Authorization header.",
                ));
            }
            (id, Some(secret).filter(|secret| !secret.is_empty()))
        }
        None => {
            let id = form.get("client_id").ok_or_else(OAuthError::invalid_client)?;
            (id.to_owned(), form.get("client_secret").map(str::to_owned))
        }
    };
    let client_id = registration::stored_id(client_id);
    // The UI authenticates with its service token only.
    if client_id == UI_CLIENT
        || client_id.len() > BYTES_MAX
        || secret.as_ref().is_some_and(|secret| secret.len() > BYTES_MAX)
    {
        return Err(OAuthError::invalid_client());
    }
    Ok(ClientAuthentication { client_id, secret_hash: secret.as_deref().map(client_secret_hash) })
}

fn basic(value: &[u8]) -> Option<(String, String)> {
    let value = std::str::from_utf8(value).ok()?;
    let (scheme, encoded) = value.split_once(' ')?;
    if !scheme.eq_ignore_ascii_case("basic") {
        return None;
    }
    let decoded = String::from_utf8(BASE64.decode(encoded.trim().as_bytes()).ok()?).ok()?;
    let (id, secret) = decoded.split_once(':')?;
    // Id and secret are form-encoded (RFC 6749 §2.3.1).
    let plain = |part: &str| -> Option<String> {
        let (name, _) = form_urlencoded::parse(part.as_bytes()).next()?;
        Some(name.into_owned())
    };
    Some((plain(id)?, plain(secret).unwrap_or_default()))
}

/// A request to an endpoint at which clients authenticate.
pub(super) struct ClientRequest<'a> {
    pub context: &'a Context,
    pub request: &'a Request,
    pub form: Parameters,
    pub authentication: ClientAuthentication,
}

impl<'a> ClientRequest<'a> {
    pub fn new(context: &'a Context, request: &'a Request, form: Parameters) -> Result<Self, OAuthError> {
        Ok(Self { context, request, authentication: authenticate_client(request, &form)?, form })
    }

    /// Counts a failed client authentication. Beyond the limit of this client at this address, the error is 429. A client
    /// with the right secret is never limited, whatever others have tried with its id.
    pub async fn count_failure<T>(&self, result: Result<T, OAuthError>) -> Result<T, OAuthError> {
        if result.as_ref().is_err_and(|error| error.error == "invalid_client") {
            let address = ClientAddress::of(self.request);
            let counted = self.context.attempts.client_failed(&self.authentication.client_id, address).await;
            if let Err(AttemptRefused::TooEarly(secs)) = counted {
                return Err(OAuthError::rate_limited(secs));
            }
        }
        result
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn with(header: Option<&str>, form: &str) -> Result<ClientAuthentication, OAuthError> {
        let mut request = Request::builder();
        if let Some(value) = header {
            request = request.header("Authorization", value);
        }
        authenticate_client(&request.finish(), &Parameters::parse(form.as_bytes()))
    }

    #[test]
    fn clients_authenticate_with_one_method() {
        let basic = |text: &str| format!("Basic {}", BASE64.encode(text.as_bytes()));
        let authentication = |id: &str, secret: Option<&str>| {
            Ok(ClientAuthentication { client_id: id.into(), secret_hash: secret.map(client_secret_hash) })
        };
        let table = [
            (Some(basic("cli:sec")), "", authentication("cli", Some("sec"))),
            (Some(basic("cli:sec")), "client_id=cli", authentication("cli", Some("sec"))),
            (Some(basic("a%20b:s%3Ac")), "", authentication("a b", Some("s:c"))),
            (Some(basic("cli:")), "", authentication("cli", None)),
            (None, "client_id=cli", authentication("cli", None)),
            (None, "client_id=cli&client_secret=sec", authentication("cli", Some("sec"))),
        ];
        for (header, form, expected) in table {
            assert_eq!(with(header.as_deref(), form), expected, "{header:?} {form}");
        }
        let table = [
            (None, "", "invalid_client"),
            (None, "client_secret=sec", "invalid_client"),
            (None, "client_id=ui", "invalid_client"),
            (Some(basic("ui:x")), "", "invalid_client"),
            (Some("Basic ???".into()), "", "invalid_client"),
            (Some("Bearer abc".into()), "client_id=cli", "invalid_client"),
            (Some(basic("nocolon")), "", "invalid_client"),
            (Some(basic("cli:sec")), "client_secret=sec", "invalid_request"),
            (Some(basic("cli:sec")), "client_id=other", "invalid_request"),
        ];
        for (header, form, error) in table {
            assert_eq!(with(header.as_deref(), form).unwrap_err().error, error, "{header:?} {form}");
        }
    }
}
