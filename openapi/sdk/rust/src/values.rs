//! Enums that newer servers may extend.

/// Declares an enum of texts. Values that this version does not know are kept as `Unknown`.
macro_rules! open_enum {
    ($(#[$attribute:meta])* $name:ident { $($variant:ident = $value:literal,)* }) => {
        $(#[$attribute])*
        #[derive(Debug, Clone, PartialEq, Eq, Hash)]
        pub enum $name {
            $(#[doc = concat!("`", $value, "`")] $variant,)*
            /// A value that this version of the crate does not know.
            Unknown(String),
        }

        impl $name {
            /// The value as it is sent.
            pub fn as_str(&self) -> &str {
                match self {
                    $(Self::$variant => $value,)*
                    Self::Unknown(value) => value,
                }
            }
        }

        impl From<&str> for $name {
            fn from(value: &str) -> Self {
                match value {
                    $($value => Self::$variant,)*
                    _ => Self::Unknown(value.to_owned()),
                }
            }
        }

        impl Default for $name {
            fn default() -> Self {
                Self::Unknown(String::new())
            }
        }

        impl std::fmt::Display for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.write_str(self.as_str())
            }
        }

        impl serde::Serialize for $name {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.serialize_str(self.as_str())
            }
        }

        impl<'de> serde::Deserialize<'de> for $name {
            fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                Ok(Self::from(String::deserialize(deserializer)?.as_str()))
            }
        }
    };
}

/// Declares `Event`, with a variant for each type. Events of other types are kept as `Unknown`.
macro_rules! events {
    ($($variant:ident($event:ident) = $value:literal,)*) => {
        /// An event, from the feed or from a webhook request.
        #[derive(Debug, Clone, PartialEq, serde::Serialize)]
        #[serde(untagged)]
        #[non_exhaustive]
        pub enum Event {
            $(#[doc = concat!("`", $value, "`")] $variant($event),)*
            /// A type that this version of the crate does not know.
            Unknown(UnknownEvent),
        }

        impl Event {
            /// An event may be delivered more than once, always with the same id.
            pub fn id(&self) -> &str {
                match self {
                    $(Self::$variant(event) => &event.id,)*
                    Self::Unknown(event) => &event.id,
                }
            }

            /// The type as it is sent, such as `reservation.confirmed`.
            pub fn r#type(&self) -> &str {
                match self {
                    $(Self::$variant(_) => $value,)*
                    Self::Unknown(event) => &event.r#type,
                }
            }

            /// Whether the event is a test.
            pub fn is_test(&self) -> bool {
                match self {
                    $(Self::$variant(event) => event.test,)*
                    Self::Unknown(event) => event.test,
                }
            }
        }

        impl Default for Event {
            fn default() -> Self {
                Self::Unknown(UnknownEvent::default())
            }
        }

        impl<'de> serde::Deserialize<'de> for Event {
            fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                let event = serde_json::Value::deserialize(deserializer)?;
                match event["type"].as_str() {
                    $(Some($value) => serde_json::from_value(event).map(Self::$variant),)*
                    _ => serde_json::from_value(event).map(Self::Unknown),
                }
                .map_err(serde::de::Error::custom)
            }
        }
    };
}

pub(crate) use {events, open_enum};
