//! The definitions of the tools, as clients read them.

use super::*;

fn settings(is_sandbox: bool) -> Settings {
    let key = token::ClusterKey::random();
    Settings {
        public_url: "https://inn.example".to_owned(),
        cors_origins: Vec::new(),
        brand_name: "Inn".to_owned(),
        is_sandbox,
        verifier: std::sync::Arc::new(token::Verifier::new("https://inn.example", &key)),
    }
}

fn names(is_sandbox: bool) -> Vec<String> {
    all(&settings(is_sandbox)).iter().map(|entry| entry.definition.name.to_string()).collect()
}

#[test]
fn real_cards_are_charged_on_a_page_only() {
    let has = |names: &[String], name: &str| names.iter().any(|known| known == name);
    let (sandbox, live) = (names(true), names(false));
    assert!(has(&sandbox, "pay_reservation") && !has(&sandbox, "get_payment_link"), "{sandbox:?}");
    assert!(!has(&live, "pay_reservation") && has(&live, "get_payment_link"), "{live:?}");
}

#[test]
fn every_argument_is_described() {
    let mut arguments = 0;
    for entry in all(&settings(true)).into_iter().chain(all(&settings(false))) {
        let definition = serde_json::to_value(&entry.definition).unwrap();
        let name = &definition["name"];
        assert!(definition["description"].as_str().is_some_and(|text| text.len() > 30), "{name}");
        assert_eq!(definition["outputSchema"]["type"], "object", "{name}");
        assert_eq!(definition["inputSchema"]["additionalProperties"], false, "{name}");
        for (argument, schema) in definition["inputSchema"]["properties"].as_object().unwrap() {
            assert!(schema["description"].is_string(), "{name} {argument}: {schema}");
            arguments += 1;
        }
        let (reads, ends) =
            (&definition["annotations"]["readOnlyHint"], &definition["annotations"]["destructiveHint"]);
        let text = name.as_str().unwrap();
        let is_read = ["search_", "get_", "list_"].iter().any(|prefix| text.starts_with(prefix));
        assert_eq!(
            (reads, ends),
            (&is_read.into(), &(text.starts_with("cancel_") || text.starts_with("change_")).into()),
            "{name}"
        );
    }
    assert!(arguments > 40, "{arguments}");
}
