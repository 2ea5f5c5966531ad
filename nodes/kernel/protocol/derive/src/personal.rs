//! `#[derive(Personal)]`: one function with a call for each field. It is inline, so only crates that use it compile it.

use proc_macro::TokenStream;
use quote::{format_ident, quote};
use syn::{Attribute, Data, DeriveInput, Error, Expr, Index};

pub(crate) fn implement(input: &DeriveInput) -> syn::Result<TokenStream> {
    let name = &input.ident;
    let variants: Vec<_> = match &input.data {
        Data::Struct(data) => vec![(quote!(Self), &input.attrs, &data.fields)],
        Data::Enum(data) => {
            let paths = data.variants.iter().map(|variant| &variant.ident).map(|ident| quote!(Self::#ident));
            paths.zip(&data.variants).map(|(path, variant)| (path, &variant.attrs, &variant.fields)).collect()
        }
        Data::Union(_) => return Err(Error::new(name.span(), "expected a struct or an enum")),
    };
    let mut arms = Vec::new();
    for (path, attributes, fields) in variants {
        let mut patterns = Vec::new();
        let mut steps = Vec::new();
        for (index, field) in fields.iter().enumerate() {
            if is_impersonal(attributes) || is_impersonal(&field.attrs) {
                continue;
            }
            let binding = field.ident.clone().unwrap_or_else(|| format_ident!("field_{}", index));
            let index = Index::from(index);
            patterns.push(if field.ident.is_some() { quote!(#binding) } else { quote!(#index: #binding) });
            let (is_kept, erased) = options(&field.attrs)?;
            let mut step = quote!(::protocol::Personal::walk(#binding, __walk););
            if let Some(erased) = erased {
                step = quote!(if __walk.erases() { *#binding = #erased; } else { #step });
            }
            steps.push(if is_kept { quote!(if !__walk.keeps_documents() { #step }) } else { step });
        }
        arms.push(quote!(#path { #(#patterns,)* .. } => { #(#steps)* }));
    }
    let implementation = quote! {
        #[automatically_derived]
        #[allow(clippy::all)]
        impl ::protocol::Personal for #name {
            #[inline]
            fn walk(&mut self, __walk: &mut ::protocol::Walk<'_>) {
                match self { #(#arms)* }
            }
        }
    };
    Ok(implementation.into())
}

fn is_impersonal(attributes: &[Attribute]) -> bool {
    attributes.iter().any(|attribute| attribute.path().is_ident("impersonal"))
}

/// `kept` and `erased` of `#[personal(…)]`.
fn options(attributes: &[Attribute]) -> syn::Result<(bool, Option<Expr>)> {
    let mut is_kept = false;
    let mut erased = None::<Expr>;
    for attribute in attributes.iter().filter(|attribute| attribute.path().is_ident("personal")) {
        attribute.parse_nested_meta(|key| {
            match key.path.require_ident()?.to_string().as_str() {
                "kept" => is_kept = true,
                "erased" => erased = Some(key.value()?.parse()?),
                _ => return Err(key.error("unknown key: see the trait `Personal`")),
            }
            Ok(())
        })?;
    }
    Ok((is_kept, erased))
}
