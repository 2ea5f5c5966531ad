//! `#[derive(Input)]`. See the crate `input`.

use proc_macro2::TokenStream;
use quote::quote;
use syn::parse::ParseStream;
use syn::{Attribute, Data, DataEnum, DataStruct, DeriveInput, Expr, Ident, LitStr, Token, Type};

/// Implements `Input` for an enum without data, whose values are its variants in snake case, or `Input` and `Record` for a struct.
/// Doc comments become the descriptions of the schema.
///
/// `#[input(…)]` on the type takes `name = "Schema"`, and `check = function` for `fn(&mut Self, &mut Faults)`. On a variant it takes
/// `name = "value"`.
///
/// On a field it takes the type that checks it, if that is not the field's own, and then any of:
/// - `name = "member"`;
/// - `default`, or `default = value`: an input can lack it. `Option`s need none;
/// - `sparse`: the same, and it is not written while it has its default;
/// - `kept`, `fixed`, `shown`, `read_only`: see `Member`;
/// - `flatten`: its members are those of this record;
/// - `skip`: it is no member, and has its default.
#[proc_macro_derive(Input, attributes(input))]
pub fn derive(item: proc_macro::TokenStream) -> proc_macro::TokenStream {
    let item = syn::parse_macro_input!(item as DeriveInput);
    let derived = Options::of(&item.attrs).and_then(|options| match &item.data {
        Data::Struct(data) => record(&item.ident, &options, data),
        Data::Enum(data) => choice(&item.ident, &options, data),
        Data::Union(_) => Err(syn::Error::new_spanned(&item.ident, "a union is no input")),
    });
    derived.unwrap_or_else(syn::Error::into_compile_error).into()
}

const FLAGS: [&str; 8] = ["default", "sparse", "kept", "fixed", "shown", "read_only", "flatten", "skip"];

#[derive(Default)]
struct Options {
    doc: String,
    rule: Option<Type>,
    name: Option<String>,
    check: Option<Expr>,
    default: Option<Expr>,
    flags: Vec<String>,
}

impl Options {
    fn of(attributes: &[Attribute]) -> syn::Result<Self> {
        let mut options = Self::default();
        let mut lines = Vec::new();
        for attribute in attributes {
            if attribute.path().is_ident("input") {
                attribute.parse_args_with(|tokens: ParseStream<'_>| options.parse(tokens))?;
            } else if let Ok(pair) = attribute.meta.require_name_value()
                && let Expr::Lit(syn::ExprLit { lit: syn::Lit::Str(line), .. }) = &pair.value
            {
                lines.push(line.value().trim().to_owned());
            }
        }
        // Later paragraphs are for readers of the code.
        let paragraph: Vec<_> = lines.into_iter().take_while(|line| !line.is_empty()).collect();
        Ok(Self { doc: paragraph.join("\n"), ..options })
    }

    fn parse(&mut self, tokens: ParseStream<'_>) -> syn::Result<()> {
        while !tokens.is_empty() {
            let word = tokens.fork().parse::<Ident>().map(|word| word.to_string()).unwrap_or_default();
            if FLAGS.contains(&&*word) || word == "name" || word == "check" {
                tokens.parse::<Ident>()?;
                match (&*word, tokens.parse::<Option<Token![=]>>()?) {
                    ("name", Some(_)) => self.name = Some(tokens.parse::<LitStr>()?.value()),
                    ("check", Some(_)) => self.check = Some(tokens.parse()?),
                    (_, Some(_)) => self.default = Some(tokens.parse()?),
                    (_, None) => {}
                }
                self.flags.push(word);
            } else {
                self.rule = Some(tokens.parse()?);
            }
            tokens.parse::<Option<Token![,]>>()?;
        }
        Ok(())
    }

    fn has(&self, flag: &str) -> bool {
        self.flags.iter().any(|own| own == flag)
    }
}

fn record(this: &Ident, options: &Options, data: &DataStruct) -> syn::Result<TokenStream> {
    let [mut members, mut blanks, mut sets, mut writes, mut checks] = [(); 5].map(|()| TokenStream::new());
    for field in &data.fields {
        let own = Options::of(&field.attrs)?;
        let id = &field.ident;
        let kind = &field.ty;
        let rule = own.rule.as_ref().unwrap_or(kind);
        let input = quote!(<#rule as ::input::Input<#kind>>);
        let blank = match &own.default {
            Some(value) => quote!(#value),
            None if own.has("skip") => quote!(Default::default()),
            None => quote!(#input::blank()),
        };
        blanks.extend(quote!(#id: #blank,));
        if own.has("flatten") {
            members.extend(quote!(members.extend_from_slice(<#kind as ::input::Record>::members());));
            sets.extend(quote!(::input::Record::set(&mut self.#id, name, value, faults);));
            writes.extend(quote!(::input::Record::write_members(&self.#id, into);));
            checks.extend(quote!(::input::Record::check(&mut self.#id, faults);));
        } else if !own.has("skip") {
            let name = own.name.clone().unwrap_or_else(|| quote!(#id).to_string());
            let is_option = quote!(#kind).to_string().starts_with("Option ");
            let presence = match (is_option || own.has("sparse"), own.has("default")) {
                (true, _) => quote!(Optional(#input::write(&#blank))),
                (false, true) => quote!(Default(#input::write(&#blank))),
                (false, false) => quote!(Required),
            };
            let doc = &own.doc;
            let [is_kept, is_fixed, is_shown, is_read_only] =
                ["kept", "fixed", "shown", "read_only"].map(|flag| own.has(flag));
            members.extend(quote!(members.push(::input::Member {
                name: #name, doc: #doc, shape: #input::shape(), presence: ::input::Presence::#presence,
                is_kept: #is_kept, is_fixed: #is_fixed, is_shown: #is_shown, is_read_only: #is_read_only,
            });));
            sets.extend(quote!(if name == #name {
                self.#id = if value.is_null() { #blank } else { #input::read(value, faults) };
            }));
            writes.extend(quote!(into.insert(#name.to_owned(), #input::write(&self.#id));));
        }
    }
    checks.extend(options.check.iter().map(|check| quote!(#check(self, faults);)));
    let name = options.name.clone().unwrap_or_else(|| this.to_string());
    let doc = &options.doc;
    Ok(quote! {
        impl ::input::Input for #this {
            fn shape() -> ::input::Shape {
                ::input::Shape::Record { name: #name, doc: #doc, members: <Self as ::input::Record>::members() }
            }
            fn read(value: &::input::Value, faults: &mut ::input::Faults) -> Self { ::input::read_record(value, faults) }
            fn write(value: &Self) -> ::input::Value { ::input::write_record(value) }
            fn blank() -> Self { Self { #blanks } }
        }
        #[allow(unused_variables, unused_mut, clippy::vec_init_then_push)]
        impl ::input::Record for #this {
            fn members() -> &'static [::input::Member] {
                static MEMBERS: ::std::sync::OnceLock<Vec<::input::Member>> = ::std::sync::OnceLock::new();
                MEMBERS.get_or_init(|| { let mut members = Vec::new(); #members members })
            }
            fn set(&mut self, name: &str, value: &::input::Value, faults: &mut ::input::Faults) { #sets }
            fn write_members(&self, into: &mut ::input::Map<String, ::input::Value>) { #writes }
            fn check(&mut self, faults: &mut ::input::Faults) { #checks }
        }
    })
}

fn choice(this: &Ident, options: &Options, data: &DataEnum) -> syn::Result<TokenStream> {
    let variants: Vec<_> = data.variants.iter().map(|variant| &variant.ident).collect();
    let snake_case = |variant: &Ident| {
        let mut name = String::new();
        for letter in variant.to_string().chars() {
            name.extend((letter.is_ascii_uppercase() && !name.is_empty()).then_some('_'));
            name.push(letter.to_ascii_lowercase());
        }
        name
    };
    let mut values = Vec::new();
    let first = variants.first();
    for variant in &data.variants {
        values.push(Options::of(&variant.attrs)?.name.unwrap_or_else(|| snake_case(&variant.ident)));
    }
    let name = options.name.clone().unwrap_or_else(|| this.to_string());
    let (doc, count) = (&options.doc, variants.len());
    Ok(quote! {
        #[allow(dead_code)]
        impl #this {
            /// Every choice, in the order of the declaration.
            pub const ALL: [Self; #count] = [#(Self::#variants),*];

            /// The name in JSON, forms and files.
            pub const fn as_str(self) -> &'static str { match self { #(Self::#variants => #values),* } }
        }

        impl ::input::Input for #this {
            fn shape() -> ::input::Shape { ::input::Shape::Choice { name: #name, doc: #doc, values: &[#(#values),*] } }
            fn read(value: &::input::Value, faults: &mut ::input::Faults) -> Self {
                Self::ALL[::input::choice(&[#(#values),*], value, faults)]
            }
            fn write(value: &Self) -> ::input::Value { value.as_str().into() }
            fn blank() -> Self { Self::#first }
        }
    })
}
