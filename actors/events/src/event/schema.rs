//! The schemas of events: one for each type in the table of [`EventType`], and `Event` as the choice between them. A type
//! `company_payment.created` has the schemas `CompanyPaymentCreatedEvent`, `CompanyPaymentEventData` and `EventCompanyPayment`.

use std::borrow::Cow;

use contracts::events::EventType;
use edge::Instant;
use poem_openapi::registry::{MetaDiscriminatorObject, MetaSchema, MetaSchemaRef, Registry};
use poem_openapi::types::{ParseError, ParseFromJSON, ParseResult, ToJSON, Type};
use serde_json::Value;

use super::{Event, EventFeed, EventUser, EventWebhookEndpoint, Head, bookings, hotels, money};

const OBJECTS: [fn(&mut Registry); 19] = [
    bookings::EventBlock::register,
    bookings::EventGuest::register,
    bookings::EventReservation::register,
    bookings::EventStay::register,
    hotels::EventAvailability::register,
    hotels::EventHotel::register,
    hotels::EventRates::register,
    hotels::EventRoom::register,
    money::EventBusinessDay::register,
    money::EventCompany::register,
    money::EventCompanyPayment::register,
    money::EventFolio::register,
    money::EventInvoice::register,
    money::EventPayment::register,
    money::EventRefund::register,
    money::EventSale::register,
    EventFeed::register,
    EventUser::register,
    EventWebhookEndpoint::register,
];

impl Type for Event {
    const IS_REQUIRED: bool = true;
    edge::own_raw_value!();

    fn name() -> Cow<'static, str> {
        "Event".into()
    }

    fn schema_ref() -> MetaSchemaRef {
        MetaSchemaRef::Reference(Self::name().into_owned())
    }

    fn register(registry: &mut Registry) {
        registry.create_schema::<Self, _>(Self::name().into_owned(), |registry| {
            for register in OBJECTS {
                register(registry);
            }
            // Its members are copied into each object.
            registry.schemas.remove(&*Head::name());
            let names: Vec<_> = EventType::ALL.iter().map(|kind| register_type(registry, *kind)).collect();
            let targets = names.iter().map(|name| format!("#/components/schemas/{name}"));
            let mapping = EventType::ALL.iter().map(ToString::to_string).zip(targets).collect();
            MetaSchema {
                description: Some(
                    "An event. More types will be added: ignore any that you do not recognise.",
                ),
                one_of: names.into_iter().map(MetaSchemaRef::Reference).collect(),
                discriminator: Some(MetaDiscriminatorObject { property_name: "type", mapping }),
                ..MetaSchema::ANY
            }
        });
    }
}

impl edge::WriteJson for Event {}

impl ToJSON for Event {
    fn to_json(&self) -> Option<Value> {
        Some(self.0.clone())
    }
}

impl ParseFromJSON for Event {
    fn parse_from_json(value: Option<Value>) -> ParseResult<Self> {
        value.map(Self).ok_or_else(ParseError::expected_input)
    }
}

/// Adds the schemas of a type and of its `data`, and returns the name of the first.
fn register_type(registry: &mut Registry, kind: EventType) -> String {
    let object_kind = kind.as_str().split('.').next().unwrap_or_default();
    let object = format!("Event{}", pascal_case(object_kind));
    let members =
        &mut registry.schemas.get_mut(&object).expect("each kind of object is in OBJECTS").properties;
    for (_, member) in members.iter_mut().filter(|(name, _)| *name == "object") {
        *member = constant("The kind of object.", object_kind);
    }
    let data = format!("{}EventData", pascal_case(object_kind));
    let members = vec![("object", MetaSchemaRef::Reference(object))];
    registry.schemas.insert(data.clone(), record("The object after the event.", members));
    let id = MetaSchema {
        pattern: Some("^evt_[0-7][0-9a-hjkmnp-tv-z]{25}$".to_owned()),
        max_length: Some(30),
        example: Some("evt_3w1c8tr7std0hk1dbs629dwg0n".into()),
        ..described(
            "string",
            "An event may be delivered more than once, always with the same id. Ids grow with time.",
        )
    };
    let created_at = MetaSchema { description: Some("When it happened."), ..MetaSchema::ANY };
    let test =
        described("boolean", "Whether it is about a test, such as a booking that was made with a test bank.");
    let members = vec![
        ("id", inline(id)),
        ("type", constant("The event type.", kind.as_str())),
        ("created_at", Instant::schema_ref().merge(created_at)),
        ("test", inline(test)),
        ("data", MetaSchemaRef::Reference(data)),
    ];
    let name = format!("{}Event", pascal_case(kind.as_str()));
    registry.schemas.insert(name.clone(), record(kind.description(), members));
    name
}

/// An object whose members are all required.
fn record(description: &'static str, properties: Vec<(&'static str, MetaSchemaRef)>) -> MetaSchema {
    let required = properties.iter().map(|(name, _)| *name).collect();
    MetaSchema { required, properties, ..described("object", description) }
}

fn constant(description: &'static str, value: &str) -> MetaSchemaRef {
    let schema = described("string", description);
    inline(MetaSchema { enum_items: vec![value.into()], example: Some(value.into()), ..schema })
}

fn described(ty: &'static str, description: &'static str) -> MetaSchema {
    MetaSchema { description: Some(description), ..MetaSchema::new(ty) }
}

fn inline(schema: MetaSchema) -> MetaSchemaRef {
    MetaSchemaRef::Inline(Box::new(schema))
}

fn pascal_case(name: &str) -> String {
    name.split(['.', '_']).map(|word| word[..1].to_uppercase() + &word[1..]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_type_has_a_schema_whose_object_has_an_id_and_says_whether_it_is_a_test() {
        let mut registry = Registry::new();
        Event::register(&mut registry);
        let schemas = serde_json::to_value(&registry.schemas).unwrap();
        let named = |at: &Value| &schemas[at.as_str().unwrap().rsplit('/').next().unwrap()];
        assert_eq!(schemas["Event"]["oneOf"].as_array().unwrap().len(), EventType::ALL.len());
        for kind in EventType::ALL {
            let event = named(&schemas["Event"]["discriminator"]["mapping"][kind.as_str()]);
            assert_eq!(event["properties"]["type"]["enum"][0], kind.as_str());
            let object = named(&named(&event["properties"]["data"]["$ref"])["properties"]["object"]["$ref"]);
            let required = object["required"].as_array().unwrap();
            assert!(["id", "object", "test"].iter().all(|name| required.contains(&(*name).into())), "{kind}");
        }
    }
}
