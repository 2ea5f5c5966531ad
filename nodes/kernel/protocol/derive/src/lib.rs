//! `#[derive(Request)]` and `#[derive(Personal)]`. Import them from `protocol`, whose traits document them.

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

fn implement(input: &DeriveInput) -> syn::Result<TokenStream> {
    let mut reply: Option<Type> = None;
    let [mut route, mut access, mut consistency]: [Option<Expr>; 3] = Default::default();
    for attribute in input.attrs.iter().filter(|attribute| attribute.path().is_ident("request")) {
        attribute.parse_nested_meta(|key| {
            match key.path.require_ident()?.to_string().as_str() {
                "reply" => reply = Some(key.value()?.parse()?),
                "route" => route = Some(key.value()?.parse()?),
                "access" => access = Some(key.value()?.parse()?),
                "consistency" => consistency = Some(key.value()?.parse()?),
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
    let implementation = quote! {
        impl ::protocol::Request for #name {
            type Reply = #reply;

            fn route(&self) -> ::protocol::Route {
                #route
            }

            fn access(&self) -> ::protocol::Access {
                #access
            }

            #(fn consistency(&self) -> ::protocol::ReadConsistency {
                #consistency
            })*
        }
    };
    Ok(implementation.into())
}
