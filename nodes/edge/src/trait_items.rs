//! Items of poem-openapi's traits that are the same in all our implementations.

/// In `impl Type`, for a type that is no container: validators get the value itself.
#[macro_export]
macro_rules! own_raw_value {
    () => {
        type RawValueType = Self;
        type RawElementValueType = Self;

        fn as_raw_value(&self) -> Option<&Self> {
            Some(self)
        }

        fn raw_element_iter<'a>(&'a self) -> Box<dyn Iterator<Item = &'a Self> + 'a> {
            Box::new(::std::iter::once(self))
        }
    };
}

/// In `impl ApiExtractor`, for a request's body that is documented by the schema of this type.
#[macro_export]
macro_rules! request_body {
    ($Schema:ty) => {
        const TYPES: &'static [::poem_openapi::ApiExtractorType] =
            &[::poem_openapi::ApiExtractorType::RequestObject];
        type ParamType = ();
        type ParamRawType = ();

        fn register(registry: &mut ::poem_openapi::registry::Registry) {
            <$Schema as ::poem_openapi::types::Type>::register(registry);
        }
    };
}

/// In `impl ApiExtractor`, for a parameter in this place, which is read as this type and documented by this schema.
#[macro_export]
macro_rules! parameter {
    ($place:ident, $Read:ty, $schema:expr) => {
        const TYPES: &'static [::poem_openapi::ApiExtractorType] =
            &[::poem_openapi::ApiExtractorType::Parameter];
        const PARAM_IS_REQUIRED: bool = <$Read as ::poem_openapi::types::Type>::IS_REQUIRED;
        type ParamType = $Read;
        type ParamRawType = ();

        fn param_in() -> Option<::poem_openapi::registry::MetaParamIn> {
            Some(::poem_openapi::registry::MetaParamIn::$place)
        }

        fn param_schema_ref() -> Option<::poem_openapi::registry::MetaSchemaRef> {
            Some($schema)
        }
    };
}
