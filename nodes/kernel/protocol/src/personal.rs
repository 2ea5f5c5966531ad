//! Personal text. Every `String` is personal unless its field declares otherwise, so a new field is erased and exported without being
//! listed anywhere, and a field whose type declares nothing does not compile.

use crate::{Slot, Timestamp};

/// The task of a walk over the personal texts of a value.
pub enum Walk<'a> {
    /// Removes them. With `keeps_documents`, the fields that are `kept` stay.
    Erase { keeps_documents: bool },
    /// Passes each to a function. An absent optional text or an empty list of texts is passed as an empty text, which is not stored.
    Visit(&'a mut dyn FnMut(&mut String)),
}

impl Walk<'_> {
    pub const fn erases(&self) -> bool {
        matches!(self, Self::Erase { .. })
    }

    pub const fn keeps_documents(&self) -> bool {
        matches!(self, Self::Erase { keeps_documents: true })
    }
}

/// A value that may contain personal text. An erasure empties a `String`, an `Option` of one and a list of them.
///
/// `#[derive(Personal)]` walks all fields. These attributes make exceptions:
/// - `#[impersonal]`, also on a variant: its texts are about nobody, or are ids;
/// - `#[personal(kept)]`: it is on a document that the law has kept, and stays until that period is over;
/// - `#[personal(erased = value)]`: an erasure replaces the whole field. The value can read the field by its name.
///
/// ```
/// use protocol::Personal;
///
/// #[derive(Personal)]
/// struct Letter {
///     #[impersonal]
///     language: String,
///     #[personal(kept, erased = "Nobody".to_owned())]
///     name: String,
///     text: Option<String>,
/// }
///
/// let mut letter = Letter { language: "en".into(), name: "Ann".into(), text: Some("Hello".into()) };
/// letter.erase_keeping(true);
/// assert_eq!(letter.texts(), ["Ann"]);
/// letter.erase();
/// assert_eq!((&*letter.language, &*letter.name, letter.text), ("en", "Nobody", None));
/// ```
pub trait Personal {
    /// Whether the value is nothing but text.
    const IS_TEXT: bool = false;

    fn walk(&mut self, walk: &mut Walk<'_>);

    /// Removes all personal texts.
    fn erase(&mut self) {
        self.erase_keeping(false);
    }

    /// Removes the personal texts; with `keeps_documents`, only those that are not `kept`.
    fn erase_keeping(&mut self, keeps_documents: bool) {
        self.walk(&mut Walk::Erase { keeps_documents });
    }

    /// The personal texts that are not empty, in the order of their fields. It changes nothing.
    fn texts(&mut self) -> Vec<String> {
        let mut texts = Vec::new();
        self.walk(&mut Walk::Visit(&mut |text: &mut String| texts.push(text.clone())));
        texts.retain(|text| !text.is_empty());
        texts
    }
}

/// Implements [`Personal`] for types that are `Copy`, and so cannot contain a `String`.
#[macro_export]
macro_rules! without_text {
    ($($Type:ty),+ $(,)?) => {$(
        impl $crate::Personal for $Type {
            #[inline]
            fn walk(&mut self, _: &mut $crate::Walk<'_>) {
                let _must_be_copy = *self;
            }
        }
    )+};
}

without_text!(bool, u8, u16, u32, u64, u128, i32, i64, [u8; 32], Slot, Timestamp);

impl Personal for String {
    const IS_TEXT: bool = true;

    fn walk(&mut self, walk: &mut Walk<'_>) {
        match walk {
            Walk::Erase { .. } => self.clear(),
            Walk::Visit(visit) => visit(self),
        }
    }
}

impl<T: Personal> Personal for Option<T> {
    const IS_TEXT: bool = T::IS_TEXT;

    fn walk(&mut self, walk: &mut Walk<'_>) {
        if T::IS_TEXT && walk.erases() {
            *self = None;
        } else if let Some(value) = self {
            value.walk(walk);
        } else if T::IS_TEXT {
            String::new().walk(walk);
        }
    }
}

impl<T: Personal> Personal for Vec<T> {
    const IS_TEXT: bool = T::IS_TEXT;

    fn walk(&mut self, walk: &mut Walk<'_>) {
        if T::IS_TEXT && walk.erases() {
            self.clear();
        } else if T::IS_TEXT && self.is_empty() {
            String::new().walk(walk);
        }
        for item in self {
            item.walk(walk);
        }
    }
}

impl<T: Personal> Personal for Box<T> {
    fn walk(&mut self, walk: &mut Walk<'_>) {
        (**self).walk(walk);
    }
}

impl<A: Personal, B: Personal> Personal for (A, B) {
    fn walk(&mut self, walk: &mut Walk<'_>) {
        self.0.walk(walk);
        self.1.walk(walk);
    }
}

impl<A: Personal, B: Personal, C: Personal> Personal for (A, B, C) {
    fn walk(&mut self, walk: &mut Walk<'_>) {
        self.0.walk(walk);
        self.1.walk(walk);
        self.2.walk(walk);
    }
}
