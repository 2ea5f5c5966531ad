//! `#[derive(Request)]`, `#[derive(Personal)]` and `#[handler]`. Import them from `protocol`, whose traits document them.

mod handler;
mod personal;

use proc_macro::TokenStream;
use quote::quote;
use syn::{DeriveInput, Error, Expr, Type, parse_macro_input, parse_quote};

/// Implements `protocol::Request` from `#[request(reply = …, route = …, access = …)]`.
#[proc_macro_derive(Request, attributes(request))]
pub fn derive_request(input: TokenStream) -> TokenStream {
    let input = parse_macro_input!(input as DeriveInput);
    implement(&input).unwrap_or_else(|error| error.into_compile_error().into())
}

/// Implements `protocol::Personal`.
#[proc_macro_derive(Personal, attributes(personal, impersonal))]
pub fn derive_personal(input: TokenStream) -> TokenStream {
    let input = parse_macro_input!(input as DeriveInput);
    personal::implement(&input).unwrap_or_else(|error| error.into_compile_error().into())
}

/// Makes a function the handler of the request in its last parameter, in the service that the crate names `ThisService`.
///
/// Before the request, the handler of a command takes `&mut Turn`. That of a query can take `&View` and `&Principal`. Both can take the
/// service. It returns the reply, or a `Result` with the refusal. The function itself stays as it is written.
#[proc_macro_attribute]
pub fn handler(_: TokenStream, item: TokenStream) -> TokenStream {
    let function = parse_macro_input!(item as syn::ItemFn);
    handler::implement(&function).unwrap_or_else(|error| error.into_compile_error().into())
}

fn implement(input: &DeriveInput) -> syn::Result<TokenStream> {
    let (mut methods, mut record) = (quote!(), None::<Expr>);
    let mut reply: Option<Type> = None;
    let [mut route, mut access, mut consistency]: [Option<Expr>; 3] = Default::default();
    for attribute in input.attrs.iter().filter(|attribute| attribute.path().is_ident("request")) {
        attribute.parse_nested_meta(|key| {
            match key.path.require_ident()?.to_string().as_str() {
                "reply" => reply = Some(key.value()?.parse()?),
                "route" => route = Some(key.value()?.parse()?),
                "access" => access = Some(key.value()?.parse()?),
                "consistency" => consistency = Some(key.value()?.parse()?),
                "at" => {
                    let resource: Expr = key.value()?.parse()?;
                    methods.extend(quote!(fn resource(&self) -> Option<u128> { Some(#resource.0) }));
                    route = Some(parse_quote!(::protocol::Route::Slot(#resource.slot())));
                }
                "on" => {
                    let id = record.insert(key.value()?.parse()?);
                    route = Some(parse_quote!(::protocol::Route::Slot(#id.slot())));
                }
                "heavy" => methods.extend(quote!(
                    fn is_heavy(&self) -> bool {
                        true
                    }
                )),
                "preview" => methods.extend(quote!(
                    const HAS_PREVIEW: bool = true;
                )),
                "public" => {
                    access = Some(parse_quote!(::protocol::Access::ANYONE));
                    consistency = Some(parse_quote!(::protocol::ReadConsistency::BoundedStaleness));
                }
                _ => return Err(key.error("unknown key: see the trait `Request`")),
            }
            Ok(())
        })?;
    }
    let name = &input.ident;
    // No defaults for these: a forgotten route or access rule must not compile.
    let (Some(reply), Some(route), Some(access)) = (reply, route, access) else {
        return Err(Error::new(name.span(), "expected `#[request(reply = …, route = …, access = …)]`"));
    };
    let consistency = consistency.iter();
    let mut implementation = quote! {
        impl ::protocol::Request for #name {
            type Reply = #reply;
            fn route(&self) -> ::protocol::Route { #route }
            fn access(&self) -> ::protocol::Access { #access }
            #(fn consistency(&self) -> ::protocol::ReadConsistency { #consistency })*
            #methods
        }
    };
    if !matches!(access, Expr::If(_) | Expr::Match(_)) {
        implementation.extend(quote! {
            impl ::protocol::FixedAccess for #name { const ACCESS: ::protocol::Access = #access; }
        });
    }
    if let Some(record) = record {
        let expected = if has_field(input, "expect") { quote!(self.expect) } else { quote!(None) };
        implementation.extend(quote! {
            impl ::protocol::OnRecord for #name {
                fn record(&self) -> u128 { #record.0 }
                fn expected_version(&self) -> Option<u32> { #expected }
            }
        });
    }
    Ok(implementation.into())
}

fn has_field(input: &DeriveInput, name: &str) -> bool {
    let syn::Data::Struct(data) = &input.data else { return false };
    data.fields.iter().filter_map(|field| field.ident.as_ref()).any(|field| field == name)
}
