//! Addresses of pages.

/// Percent-encodes a URL parameter (RFC 3986 §2.3: unreserved characters are not encoded).
pub(crate) fn escape(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for byte in text.bytes() {
        match byte {
            b'A'..=b'Z' | b'a'..=b'z' | b'0'..=b'9' | b'-' | b'.' | b'_' | b'~' => out.push(char::from(byte)),
            b' ' => out.push('+'),
            other => out.push_str(&format!("%{other:02X}")),
        }
    }
    out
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
