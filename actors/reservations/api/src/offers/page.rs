//! The list of offers: a page, with the reason if it is empty, and the hotel's demand for a card.

use std::borrow::Cow;

use contracts::reservations::Unavailable;
use edge::Page;
use poem_openapi::Object;
use poem_openapi::registry::{MetaSchema, MetaSchemaRef, Registry};
use poem_openapi::types::{ToJSON, Type};
use serde_json::Value;

use crate::reservation::response::OfferItem;

pub(super) struct OfferPage {
    pub page: Page<OfferItem>,
    pub unavailable: Option<Unavailable>,
    pub needs_card: bool,
}

const NEEDS_CARD: &str = "True if the hotel has sold its share of rooms without a card on these nights. A guest then needs a card also \
    for an offer that asks for none, and cannot book if the hotel takes no cards. Otherwise absent, as it always is for staff and partners.";

/// Why a stay has no offers. Of the reasons of several room types and rate plans, it is the one that is easiest to overcome.
#[derive(Object)]
#[oai(skip_serializing_if_is_none)]
struct Unavailability {
    /// The kind of reason. With `too_few_rooms`, some rooms are free, but fewer than were requested.
    reason: String,
    /// The reason as an English sentence, with its date or its number of nights.
    detail: String,
}

// A derived object cannot extend the schema of a page under the page's own name, which the SDKs use.
impl Type for OfferPage {
    const IS_REQUIRED: bool = true;
    edge::own_raw_value!();

    fn name() -> Cow<'static, str> {
        Page::<OfferItem>::name()
    }

    fn schema_ref() -> MetaSchemaRef {
        Page::<OfferItem>::schema_ref()
    }

    fn register(registry: &mut Registry) {
        registry.create_schema::<Self, _>(Self::name().into_owned(), |registry| {
            OfferItem::register(registry);
            Unavailability::register(registry);
            let mut schema = Registry::new().create_fake_schema::<Page<OfferItem>>();
            schema.properties.push(("unavailable", Unavailability::schema_ref()));
            let needs_card = MetaSchema { description: Some(NEEDS_CARD), ..MetaSchema::new("boolean") };
            schema.properties.push(("needs_card", MetaSchemaRef::Inline(Box::new(needs_card))));
            schema
        });
    }
}

impl ToJSON for OfferPage {
    fn to_json(&self) -> Option<Value> {
        let mut page = self.page.to_json()?;
        if let Some(reason) = self.unavailable {
            let detail = wording::for_developers(&reason);
            page["unavailable"] = Unavailability { reason: reason.as_str().to_owned(), detail }.to_json()?;
        }
        if self.needs_card {
            page["needs_card"] = true.into();
        }
        Some(page)
    }
}

impl edge::WriteJson for OfferPage {
    fn write_json(&self, json: &mut Vec<u8>) {
        if self.unavailable.is_none() && !self.needs_card {
            return self.page.write_json(json);
        }
        // The further members are rare, and are sorted among those of the page.
        self.to_json().write_json(json);
    }
}
