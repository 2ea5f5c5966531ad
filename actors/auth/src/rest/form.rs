//! Parameters that OAuth requests have in common.

use edge::Parameters;

use super::error::OAuthError;

/// The parameter.
///
/// # Errors
/// `invalid_request` if it is empty or missing.
pub(super) fn required<'a>(parameters: &'a Parameters, name: &str) -> Result<&'a str, OAuthError> {
    parameters.get(name).ok_or_else(|| OAuthError::invalid_request(format!("`{name}` is missing.")))
}

/// The requested scopes.
pub(super) fn scopes(parameters: &Parameters) -> Vec<String> {
    crate::scopes::parse(parameters.get("scope").unwrap_or_default())
}

/// For clients that want a token for another server.
pub(super) const OTHER_RESOURCE: &str = "Tokens of this server are valid for this server only.";

/// Whether the token is for this server (RFC 8707): its API or `/mcp`, which take the same tokens. Without `resource` it is.
pub(super) fn is_our_resource(parameters: &Parameters, public_url: &str) -> bool {
    let Some(resource) = parameters.get("resource") else { return true };
    let Some((start, path)) = resource.split_at_checked(public_url.len()) else { return false };
    start.eq_ignore_ascii_case(public_url)
        && (path.is_empty() || path.starts_with('/'))
        && !path.contains('#')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tokens_are_for_this_server_only() {
        for (resource, ours) in [
            ("", true),
            ("https://inn.example", true),
            ("https://INN.example/", true),
            ("https://inn.example/mcp", true),
            ("https://inn.example/mcp#a", false),
            ("https://inn.example.evil.example/mcp", false),
            ("https://inn.example:444", false),
            ("https://other.example/mcp", false),
            ("ü", false),
        ] {
            let form = Parameters::parse(format!("resource={resource}").as_bytes());
            assert_eq!(is_our_resource(&form, "https://inn.example"), ours, "{resource}");
        }
    }

    #[test]
    fn scopes_are_separated_by_any_number_of_spaces() {
        assert_eq!(scopes(&Parameters::parse(b"scope=%20p++q%20")), ["p", "q"]);
        assert_eq!(scopes(&Parameters::default()), Vec::<String>::new());
        assert_eq!(required(&Parameters::parse(b"a=1&b="), "a"), Ok("1"));
        assert_eq!(required(&Parameters::parse(b"a=1&b="), "b").unwrap_err().error, "invalid_request");
    }
}
