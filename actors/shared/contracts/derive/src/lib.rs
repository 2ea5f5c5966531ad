//! `#[derive(Explain)]`. The trait `contracts::Explain` documents it.

use proc_macro2::TokenStream;
use quote::quote;
use syn::parse::ParseStream;
use syn::{Attribute, Data, DeriveInput, Error, Expr, Fields, Ident, LitStr, Token, Variant};

#[proc_macro_derive(Explain, attributes(refusal))]
pub fn derive(item: proc_macro::TokenStream) -> proc_macro::TokenStream {
    let item = syn::parse_macro_input!(item as DeriveInput);
    implement(&item).unwrap_or_else(Error::into_compile_error).into()
}

fn implement(item: &DeriveInput) -> syn::Result<TokenStream> {
    let Data::Enum(data) = &item.data else {
        return Err(Error::new_spanned(&item.ident, "a refusal is an enum"));
    };
    let arms = data.variants.iter().map(arm).collect::<syn::Result<Vec<_>>>()?;
    let name = &item.ident;
    Ok(quote! {
        impl crate::Explain for #name {
            #[allow(unused_imports, unused_variables)]
            fn explain(&self) -> crate::Explanation {
                use crate::explanation::ToVariable;
                use ::protocol::problem_types::*;
                match self { #(#arms)* }
            }
        }
    })
}

fn arm(variant: &Variant) -> syn::Result<TokenStream> {
    let name = &variant.ident;
    let fields = variant.fields.iter().map(|field| &field.ident);
    let pattern = match variant.fields {
        Fields::Named(_) => quote!({ #(#fields),* }),
        Fields::Unnamed(_) => quote!((value)),
        Fields::Unit => quote!(),
    };
    let declared: Vec<&Attribute> =
        variant.attrs.iter().filter(|attribute| attribute.path().is_ident("refusal")).collect();
    if declared.is_empty() {
        return Err(Error::new_spanned(name, "expected `#[refusal(\"code\", …)]`"));
    }
    let cases =
        declared.iter().map(|attribute| attribute.parse_args_with(case)).collect::<syn::Result<Vec<_>>>()?;
    Ok(quote!(Self::#name #pattern => #(#cases) else *,))
}

/// One attribute, as a block or as an `if` without its `else`.
fn case(tokens: ParseStream<'_>) -> syn::Result<TokenStream> {
    let mut condition = quote!();
    if tokens.parse::<Option<Token![if]>>()?.is_some() {
        let test: Expr = tokens.parse()?;
        tokens.parse::<Token![,]>()?;
        condition = quote!(if #test);
    }
    let mut explanation = match tokens.parse::<Option<LitStr>>()? {
        Some(code) => quote!(crate::Explanation::new(#code)),
        None => tokens.parse::<Expr>().map(|inner| quote!((#inner).explain()))?,
    };
    while tokens.parse::<Option<Token![,]>>()?.is_some() && !tokens.is_empty() {
        let is_member = tokens.parse::<Option<Token![pub]>>()?.is_some();
        let key: Ident = tokens.parse()?;
        let value: Expr = if tokens.parse::<Option<Token![=]>>()?.is_some() {
            tokens.parse()?
        } else {
            syn::parse_quote!(#key)
        };
        let name = key.to_string();
        explanation.extend(match name.as_str() {
            _ if is_member => quote!(.member(#name, (#value).to_variable())),
            "problem" => quote!(.or_problem(&#value)),
            "field" => quote!(.field(#value)),
            "retry_after" => quote!(.retry_after(#value)),
            _ => quote!(.variable(#name, (#value).to_variable())),
        });
    }
    Ok(quote!(#condition { #explanation }))
}
