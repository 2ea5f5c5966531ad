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
