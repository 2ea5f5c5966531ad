//! Addresses of pages.

/// Percent-encodes a URL parameter.
pub(crate) fn escape(text: &str) -> String {
    form_urlencoded::byte_serialize(text.as_bytes()).collect()
}

/// `&name=value`; empty without a value.
pub(crate) fn parameter(name: &str, value: &str) -> String {
    if value.is_empty() { String::new() } else { format!("&{name}={}", escape(value)) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn url_parameters_are_percent_encoded() {
        assert_eq!(escape("Zürich, CH&x=1"), "Z%C3%BCrich%2C+CH%26x%3D1");
    }
}
