//! `#[derive(WriteJson)]`. See the trait in the crate `edge`.

use std::collections::BTreeMap;

use proc_macro2::TokenStream;
use quote::quote;
use syn::ext::IdentExt;
use syn::punctuated::Punctuated;
use syn::{Attribute, Expr, ExprLit, ItemStruct, Lit, Meta, Token};

/// The options of `#[oai(…)]` that do not change the JSON of a value.
const NEUTRAL: [&str; 5] = ["default", "deny_unknown_fields", "nullable", "remote", "validator"];

/// Implements `WriteJson` for a struct that derives poem-openapi's `Object`, from the same fields and `#[oai(…)]` attributes.
///
/// It follows `rename` and `skip_serializing_if_is_none`. With any other option that changes the JSON, such as `flatten`, the struct
/// is written by its `ToJSON`.
#[proc_macro_derive(WriteJson, attributes(oai))]
pub fn derive(item: proc_macro::TokenStream) -> proc_macro::TokenStream {
    let item = syn::parse_macro_input!(item as ItemStruct);
    let this = &item.ident;
    let method = members(&item).map(|members| {
        quote! {
            fn write_json(&self, json: &mut Vec<u8>) {
                #[allow(unused_imports)]
                use ::edge::write_json::TreeMember as _;
                json.push(b'{');
                #members
                json.push(b'}');
            }
        }
    });
    quote!(impl ::edge::WriteJson for #this { #method }).into()
}

/// The statements that write the members, sorted by name as in a tree.
fn members(item: &ItemStruct) -> Option<TokenStream> {
    let of_struct = Options::of(&item.attrs)?;
    let mut members = BTreeMap::new();
    for field in &item.fields {
        let own = Options::of(&field.attrs)?;
        let id = field.ident.as_ref()?;
        let name = own.rename.unwrap_or_else(|| id.unraw().to_string());
        let key = format!("{name:?}:");
        let mut write = quote!(::edge::write_json::Member(&self.#id).write(#key, json););
        if own.omits_none || of_struct.omits_none {
            write = quote!(if !::poem_openapi::types::Type::is_none(&self.#id) { #write });
        }
        members.insert(name, write);
    }
    Some(members.into_values().collect())
}

#[derive(Default)]
struct Options {
    rename: Option<String>,
    omits_none: bool,
}

impl Options {
    /// `None` if one of them is unknown.
    fn of(attributes: &[Attribute]) -> Option<Self> {
        let mut options = Self::default();
        for attribute in attributes.iter().filter(|attribute| attribute.path().is_ident("oai")) {
            for option in attribute.parse_args_with(Punctuated::<Meta, Token![,]>::parse_terminated).ok()? {
                match (option.path().get_ident()?.to_string().as_str(), &option) {
                    ("skip_serializing_if_is_none", Meta::Path(_)) => options.omits_none = true,
                    ("rename", Meta::NameValue(pair)) => {
                        let Expr::Lit(ExprLit { lit: Lit::Str(name), .. }) = &pair.value else { return None };
                        options.rename = Some(name.value());
                    }
                    (name, _) if NEUTRAL.contains(&name) => {}
                    _ => return None,
                }
            }
        }
        Some(options)
    }
}
