//! A form that needs a new sign-in is kept meanwhile. It is sealed in a hidden field of the sign-in's pages, and never in an address.

use std::sync::{Arc, OnceLock};

use poem::Request;
use poem::http::{Method, header};
use serde::{Deserialize, Serialize};

use super::{Fields, PageContext, local_path};

/// How long a form is kept, in seconds.
const KEPT_SECS: i64 = 3_600;

/// The address and the fields of a form that a handler has read, for the error page.
#[derive(Clone, Default)]
pub(crate) struct Posted(Arc<OnceLock<(String, Fields)>>);

impl Posted {
    /// Stays empty for the request of a script, which cannot show the sign-in's page.
    pub fn watch(request: &mut Request) -> Self {
        let posted = Self::default();
        let is_page = request.header(header::ACCEPT).is_some_and(|types| types.contains("text/html"));
        if is_page && request.method() == Method::POST {
            request.set_data(posted.clone());
        }
        posted
    }

    pub(super) fn record(request: &Request, fields: &Fields) {
        if let Some((posted, address)) = request.data::<Self>().zip(request.uri().path_and_query()) {
            posted.0.get_or_init(|| (address.to_string(), fields.clone()));
        }
    }

    /// The sealed [`KeptForm`]. It will get a new form token, so it must have had a valid one.
    pub fn seal(&self, context: &PageContext) -> Option<String> {
        let (action, fields) = self.0.get()?;
        context.check_form(fields).ok()?;
        let kept = KeptForm {
            owner: owner(context)?,
            action: local_path(action)?.to_owned(),
            back: local_path(context.way_back()).unwrap_or("/").to_owned(),
            fields: fields.0.iter().filter(|(name, _)| name != "csrf").cloned().collect(),
        };
        Some(context.site.dependencies.sessions.seal(&kept, Some(context.now.plus_secs(KEPT_SECS))))
    }
}

#[derive(Serialize, Deserialize)]
pub(crate) struct KeptForm {
    owner: String,
    pub action: String,
    /// The page that has the form.
    pub back: String,
    pub fields: Vec<(String, String)>,
}

impl KeptForm {
    /// Only for the user who has typed it, in the same browser.
    pub fn open(context: &PageContext, sealed: &str) -> Option<Self> {
        let kept: Self = context.site.dependencies.sessions.open(sealed, context.now).ok()?;
        (kept.owner == owner(context)?).then_some(kept)
    }
}

fn owner(context: &PageContext) -> Option<String> {
    Some(format!("{}/{}", context.session.guest, context.session.user.as_ref()?.user))
}
