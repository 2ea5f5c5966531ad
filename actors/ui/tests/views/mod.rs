//! A template reads only names that its view has, in every branch. Rendering would find a lacking name only in the branches that
//! a test happens to take. The exception is a branch behind `x is defined`, which a view without `x` never takes.

mod syntax;
mod types;
mod walk;

use std::collections::BTreeSet;

use self::types::Types;
use crate::files;

fn findings(types: &Types, templates: &[(String, String)]) -> Vec<String> {
    let templates =
        templates.iter().map(|(name, source)| (name.clone(), syntax::parse(name, source))).collect();
    let found = types.views().flat_map(|(view, template)| walk::check(types, &templates, &view, template));
    found.collect::<BTreeSet<_>>().into_iter().collect()
}

#[test]
fn templates_read_only_names_that_their_views_have() {
    let mut types = Types::default();
    for (name, folder) in
        [("ui", "src"), ("contracts", "../shared/contracts/src"), ("domain", "../shared/domain/src")]
    {
        for (path, source) in files(folder, "rs") {
            types.add(&format!("{name}/{path}"), &source);
        }
    }
    let found = findings(&types, &files("templates", "html"));
    assert!(found.is_empty(), "{}", found.join("\n"));
    assert!(types.views().count() > 10, "only {} views were found", types.views().count());
}

const PAGE: &str = r#"
    use crate::kit::FormView;
    use crate::parts::Price as Cost;
    #[derive(Serialize)]
    struct Page<'a> {
        title: &'a str,
        rooms: Vec<Room>,
        best: Option<Box<Room>>,
        pairs: [(String, &'a Room); 2],
        paged: Paged<Cost>,
        #[serde(rename = "type")] kind: u8,
        #[serde(skip)] secret: u8,
        #[serde(flatten)] cost: Cost,
        loose: Value,
        due: Money,
        arrival: Option<Date>,
        hotel: HotelId,
        form: FormView,
    }
    template!(Page<'_>, "page.html");
    #[derive(Serialize)] struct Room { name: String, parts: Vec<Room> }
    #[derive(Serialize)] struct Paged<T> { items: Vec<T> }
    #[derive(Input)]
    struct Order {
        #[input(Text<1, 80>, name = "mail")] email: String,
        #[input(flatten)] guest: Guest,
        others: Vec<Guest>,
    }
    #[derive(Input)] struct Guest { age: u8 }
    fn show() { Form::<Order>::new(); }
"#;

const OTHER_FILES: [(&str, &str); 3] = [
    ("ui/parts/mod.rs", "#[derive(Serialize)] struct Price { total: u8 } #[derive(Serialize)] struct Room { floor: u8 }"),
    ("ui/desk/mod.rs", "#[derive(Serialize)] struct Price { net: u8 }"),
    (
        "ui/kit/form.rs",
        "#[derive(Serialize)] struct FormView { fields: BTreeMap<String, Field> }
         #[derive(Serialize)] struct Field { value: String, fields: BTreeMap<String, Field>, rows: Vec<Field> }",
    ),
];

const OTHER_TEMPLATES: [(&str, &str); 3] = [
    (
        "layout.html",
        "{{ title }}{% block main %}{{ in_main }}{% endblock %}{% block foot %}{{ in_foot }}{% endblock %}",
    ),
    ("room.html", "{{ room.name }}{{ room.included }}"),
    (
        "macros.html",
        "{% macro tree(label, room=none) %}{{ room.name }}{% for part in room.parts %}{{ tree(label, part) }}{% endfor %}{% endmacro %}",
    ),
];

fn findings_in(template: &str) -> Vec<String> {
    let mut types = Types::default();
    for (path, source) in OTHER_FILES.into_iter().chain([("ui/site/page.rs", PAGE)]) {
        types.add(path, source);
    }
    let templates = OTHER_TEMPLATES.into_iter().chain([("page.html", template)]);
    findings(
        &types,
        &templates.map(|(name, source)| (name.to_owned(), source.to_owned())).collect::<Vec<_>>(),
    )
}

/// Asserts which names are reported, in alphabetical order.
#[track_caller]
fn lacks(template: &str, expected: &str) {
    let found = findings_in(template);
    let names: BTreeSet<_> = found.iter().map(|one| one.split('`').nth(1).unwrap_or(one)).collect();
    assert_eq!(Vec::from_iter(names).join(" "), expected, "{found:#?}");
}

#[test]
fn a_finding_has_its_file_line_and_name() {
    let found = findings_in("{# {{ a }}\n#}{{ '}}' ~ titel }}\n{{- best.size -}}");
    assert_eq!(found, ["page.html:2: Page lacks `titel`", "page.html:3: Room lacks `size` (in Page)"]);
}

#[test]
fn types_are_read_as_serde_writes_them() {
    lacks("{{ type }}{{ total }}{{ kind }}{{ secret }}{{ cost }}", "cost kind secret");
    lacks("{{ best.name }}{{ best.floor }}{{ paged.items[0].total }}{{ paged.items[0].net }}", "floor net");
    lacks(
        "{{ pairs[0][1].name }}{{ title.a }}{{ rooms.b }}{{ loose.any.thing }}{{ page.any }}{{ desk }}",
        "a b desk",
    );
}

#[test]
fn amounts_dates_and_ids_are_shown_only_through_their_filters() {
    lacks(
        "{{ due|money }}{{ due.amount|amount(due.currency) }}{% if arrival %}{{ arrival|day }}{% endif %}",
        "",
    );
    lacks("{{ due }}{{ t('x', n=due.amount) }}{{ arrival or title }}{{ hotel }}", "Date HotelId Money i64");
    lacks("{{ arrival|money }}{{ title|day }}{{ due.amount|amount }}", "amount day money");
}

#[test]
fn all_branches_and_operands_are_walked() {
    lacks(
        "{% if a %}{{ b }}{% elif not c %}{{ d if e else f }}{% else %}{{ t('x', n=g + 1) }}{% endif %}",
        "a b c d e f g",
    );
    lacks("{{ a not in [b, {'k': c}] or d is none and title[e:]|replace(f, '') }}", "a b c d e f");
}

#[test]
fn variables_have_types_and_scopes() {
    lacks(
        "{% for key, room in pairs if room.a %}{{ room.name }}{{ loop.index }}{% else %}{{ key }}{% endfor %}",
        "a key",
    );
    lacks("{% if title %}{% set one = rooms|first %}{% endif %}{{ one.name }}{{ one.a }}", "a");
    lacks(
        "{% with one = best %}{{ one.a }}{% endwith %}{{ one }}{% set text %}{{ b }}{% endset %}{{ text }}",
        "a b one",
    );
    lacks("{{ rooms|selectattr('name')|map(attribute='a') }}", "a");
}

#[test]
fn is_defined_guards_a_name() {
    lacks(
        "{% if a is defined and a.b %}{{ a }}{% else %}{{ c }}{% endif %}{{ d if d is defined }}{{ e|default(1) }}",
        "c",
    );
    lacks(
        "{{ a is not defined or a }}{% if best is defined %}{{ best.b }}{% endif %}{{ c.d is defined }}",
        "b c",
    );
}

#[test]
fn layouts_includes_and_macros_are_followed() {
    lacks("{% extends 'layout.html' %}{% block main %}{{ a }}{% endblock %}", "a in_foot");
    lacks(
        "{% extends 'layout.html' %}{% block main %}{{ super() }}{% endblock %}{% block foot %}{% endblock %}",
        "in_main",
    );
    lacks("{% for room in rooms %}{% include 'room.html' %}{% endfor %}", "included");
    lacks("{% from 'macros.html' import tree, a %}{{ tree(title, best) }}{{ tree(title, b=1) }}", "a b");
    lacks("{% from 'macros.html' import tree as show %}{{ show('', room=paged) }}", "name parts");
    lacks("{% import 'macros.html' as all %}{{ all.tree('', paged) }}", "name parts");
}

#[test]
fn the_fields_of_a_form_are_the_members_of_its_input() {
    lacks(
        "{{ form.fields.mail.value }}{{ form.fields.age.a }}{{ form.fields.email }}{{ form.fields.guest }}",
        "a email guest",
    );
    lacks(
        "{% for row in form.fields.others.rows %}{{ row.fields.age }}{{ row.fields.mail }}{% endfor %}",
        "mail",
    );
}
