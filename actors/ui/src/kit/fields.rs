//! The fields of a request. Only the kit reads them as plain text: pages read them by their types.

use poem::{FromRequest, Request, RequestBody};
use protocol::codec;
use serde::Serialize;

use super::{PageError, local_path};

/// Fields of a form or URL parameters. Fields can be repeated.
#[derive(Debug, Clone, Default)]
pub(crate) struct Fields(pub Vec<(String, String)>);

/// Ties a button that saves to the preview above it. The macro `shown_values` of `kit/forms.html` puts it into the form.
#[derive(Serialize)]
pub(crate) struct Reviewed {
    digest: String,
    /// The request comes from a preview of the same values, so they may be saved.
    pub is_same: bool,
    /// It comes from a preview of other values.
    pub is_edited: bool,
}

impl Fields {
    /// Compares the values of a form with those that its preview showed.
    pub fn reviewed(&self, values: &impl Serialize) -> Reviewed {
        let digest = codec::hash128(&[codec::encode(values).as_slice()]).to_string();
        let is_same = self.get("reviewed") == digest;
        Reviewed { digest, is_same, is_edited: self.has("reviewed") && !is_same }
    }

    /// The first field with this name, trimmed. Empty when there is none.
    pub(super) fn get(&self, name: &str) -> &str {
        self.0.iter().find(|(key, _)| key == name).map_or("", |(_, value)| value.trim())
    }

    /// All fields with this name, trimmed.
    pub(super) fn each<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a str> {
        self.0.iter().filter(move |(key, _)| key == name).map(|(_, value)| value.trim())
    }

    /// A sealed value, such as a cursor, to open or to pass on. Empty if the field cannot be one.
    pub fn sealed(&self, name: &str) -> &str {
        Some(self.get(name))
            .filter(|text| text.bytes().all(|byte| byte.is_ascii_graphic()))
            .unwrap_or_default()
    }

    /// A path on this server.
    pub fn path(&self, name: &str) -> Option<&str> {
        local_path(self.get(name))
    }

    pub fn has(&self, name: &str) -> bool {
        self.each(name).next().is_some()
    }

    /// The first field with this name, not trimmed: for passwords.
    pub(super) fn raw(&self, name: &str) -> &str {
        self.0.iter().find(|(key, _)| key == name).map_or("", |(_, value)| value)
    }
}

impl<'a> FromRequest<'a> for Fields {
    async fn from_request(request: &'a Request, body: &mut RequestBody) -> poem::Result<Self> {
        let form = if request.method() == poem::http::Method::POST {
            poem::web::Form::<Vec<(String, String)>>::from_request(request, body)
                .await
                .map(|form| form.0)
                .map_err(|_| PageError::BadRequest)
        } else {
            request.params::<Vec<(String, String)>>().map_err(|_| PageError::BadRequest)
        };
        // Browsers send line breaks as CR LF.
        let fields =
            Self(form?.into_iter().map(|(name, value)| (name, value.replace("\r\n", "\n"))).collect());
        super::kept::Posted::record(request, &fields);
        Ok(fields)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fields_are_trimmed_except_raw_ones() {
        let fields =
            Fields(vec![("a".into(), " x ".into()), ("a".into(), String::new()), ("a".into(), "y".into())]);
        assert_eq!((fields.get("a"), fields.raw("a"), fields.get("b")), ("x", " x ", ""));
        assert_eq!(fields.each("a").collect::<Vec<_>>(), ["x", "", "y"]);
    }
}
