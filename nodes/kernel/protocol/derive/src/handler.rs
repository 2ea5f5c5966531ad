//! `#[handler]`: implements `protocol::Handle` by a call of the function.

use proc_macro::TokenStream;
use quote::quote;
use syn::{Error, FnArg, ItemFn, ReturnType, Type};

pub(crate) fn implement(function: &ItemFn) -> syn::Result<TokenStream> {
    let mut types = Vec::new();
    for parameter in &function.sig.inputs {
        let FnArg::Typed(parameter) = parameter else {
            return Err(Error::new_spanned(parameter, "a handler is no method"));
        };
        types.push(&*parameter.ty);
    }
    let (request, passed) = match types.pop() {
        Some(Type::Reference(reference)) => (&*reference.elem, quote!(&self)),
        Some(request) => (request, quote!(self)),
        None => return Err(Error::new_spanned(&function.sig, "the last parameter is the request")),
    };
    let service = quote!(crate::ThisService);
    let context = match types.iter().any(|parameter| name_of(parameter) == "Turn") {
        true => quote!(&mut ::group::Turn<'_, #service>),
        false => quote!((&::group::View<'_>, &::protocol::Principal)),
    };
    let arguments = types.iter().map(|parameter| match name_of(parameter).as_str() {
        "Turn" => quote!(context),
        "View" => quote!(context.0),
        "Principal" => quote!(context.1),
        _ => quote!(service),
    });
    let name = &function.sig.ident;
    let call = quote!(#name(#(#arguments,)* #passed));
    let result = match &function.sig.output {
        ReturnType::Type(_, returned) if name_of(returned) == "Result" => call,
        _ => quote!(Ok(#call)),
    };
    let implementation = quote! {
        #function

        impl ::protocol::Handle<#service, #context, ::group::Refusal<#service>> for #request {
            #[allow(clippy::unit_arg, unused_variables)]
            fn handle(self, service: &#service, context: #context) -> Result<Self::Reply, ::group::Refusal<#service>> {
                #result
            }
        }
    };
    Ok(implementation.into())
}

/// The last segment of a type's path, without its references and arguments.
fn name_of(of: &Type) -> String {
    match of {
        Type::Reference(reference) => name_of(&reference.elem),
        Type::Path(named) => {
            named.path.segments.last().map(|last| last.ident.to_string()).unwrap_or_default()
        }
        _ => String::new(),
    }
}
