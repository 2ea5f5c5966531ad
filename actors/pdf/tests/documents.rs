//! The text and the structure of rendered documents.

use contracts::pdf::{Excess, Refusal};
use pdf::Purpose;
use pdf::builtin::source;
use serde_json::json;

fn built_in(name: &str, data: &serde_json::Value) -> Vec<u8> {
    let source = source(name).expect("a built-in template");
    let document = pdf::document(source, &data.to_string(), Purpose::Document)
        .unwrap_or_else(|refusal| panic!("{name}: {refusal}"));
    assert!(document.starts_with(b"%PDF-1.7\n"));
    crate::tools::check(&document);
    document
}

/// Text that tries to inject Markdown, template or PDF syntax.
const HOSTILE: [&str; 12] = [
    "((((",
    "))) Tj ET endstream endobj 99 0 obj << /JS (app.alert) >>",
    "\\",
    "<script>alert(1)</script>",
    "# Heading\n\n| a | b |\n|---|---|\n",
    "**bold** _it_ `code` [link](javascript:alert(1)) ![i](http://x/y.png)",
    "---\ntitle: mine\n---",
    "```qr\nhttps://evil.example\n```",
    "{{ hotel.name }} {% for x in y %}",
    "\u{0}\u{7}\u{1b}[31m\r\nred",
    "\u{81}0) Tj",
    "\u{202e}txt.exe \u{200b}\u{feff}",
];

#[test]
fn refusals_name_what_is_wrong() {
    let data = json!({"a": {"b": 1}, "long": "x".repeat(250_000)}).to_string();
    let many_pages = "```page\n```\n".repeat(60);
    let deep = "> ".repeat(100) + "x";
    for (source, data, expect) in [
        ("x\n{{ a.c }}", data.as_str(), "line 2: `a.c`"),
        ("{{ guest }}", "{}", "line 1: `guest`"),
        ("{{ a|money }}", &data, "line 1"),
        ("{% include 'x' %}", &data, "`include`"),
        ("{% if %}", &data, "line 1"),
        ("x", "[1]", "not a JSON object"),
        ("x", "{\"a\":\n nonsense", "line 2"),
        ("x", &"x".repeat(300_000), "262144 bytes"),
        (&"x".repeat(70_000), "{}", "65536 bytes"),
        ("---\nfont: Comic\n---\n", "{}", "`font`"),
        ("```qr\n```", "{}", "QR"),
        ("```qr\n{{ long }}\n```", &data, "QR"),
        (&many_pages, "{}", "50 pages"),
        (&deep, "{}", "nested"),
        ("{% for i in long %}{% endfor %}{{ long }}{{ long }}{{ long }}{{ long }}{{ long }}", &data, ""),
    ] {
        let refusal = pdf::document(source, data, Purpose::Document).expect_err(expect);
        assert!(refusal.to_string().contains(expect), "{expect}: {refusal}");
    }
}

#[test]
fn deep_and_wide_markdown_is_drawn_or_refused() {
    let syntax = hostile_input::Syntax {
        frames: &[("", "")],
        pieces: &[
            (">", ""),
            ("- ", ""),
            ("*a ", " a*"),
            ("[", "](a)"),
            ("![", "]"),
            ("|a", "|-"),
            ("<a ", ">"),
            ("`", ""),
            ("\u{202b}", "\u{301}"),
        ],
        core: "a\n",
        bytes_max: 16 << 10,
    };
    syntax.fuzz(|source| drop(pdf::document(source, "{}", Purpose::Document)));
}

mod with_tools {
    use super::*;

    #[test]
    fn built_in_documents_say_what_they_said() {
        for name in ["confirmation", "receipt", "refund-receipt", "report"] {
            let document = built_in(name, &crate::tools::example(name));
            let text = crate::tools::text(&document);
            crate::tools::golden(&format!("{name}.txt"), &text);
        }
    }

    #[test]
    fn the_emergency_list_of_a_large_hotel_is_complete() {
        let mut data = crate::tools::example("emergency-list");
        let stays = (1000..2200).map(|number| {
            let mut stay = data["lists"][0]["stays"][0].clone();
            stay["guest_name"] = json!(format!("Нина{number}"));
            stay
        });
        let stays: Vec<_> = stays.collect();
        data["lists"][2]["stays"] = stays.into();
        assert!(data.to_string().len() > contracts::pdf::DATA_BYTES_MAX);
        let words = crate::tools::words(&built_in("emergency-list", &data));
        assert_eq!(words.matches("Нина").count(), 1200);
        for part in ["Нина2199", "Arrivals (1200)", "€412.00", "€32.00", "Reserved · Clean"] {
            assert!(words.contains(part), "{part}");
        }
    }

    #[test]
    fn names_are_found_again_in_every_script() {
        for guest in [
            "Łukasz Żółć",
            "O’Neil-Müller",
            "Σωκράτης Παπαδόπουλος",
            "Нина Ильинична",
            "Nguyễn Thị Ánh",
            "山田 太郎",
            "やまだ たろう",
            "王小明",
            "陳美玲",
            "김민수",
            "محمد عبد السلام",
            "علی رضایی",
            "מירי כהן",
            "สมชาย ใจดี",
            // Marks above and below letters, and letters that change their place.
            "مُحَمَّد",
            "שָׁלוֹם",
            "น้ำ กุ้ง",
            "हिन्दी",
            // Latin names before and after others.
            "Kuwait Pearl فندق الكويت",
            "山田 Taro",
            "Tel Aviv תל אביב",
            // No font has these.
            "Ann 😀",
            "𪚥",
        ] {
            let mut data = crate::tools::example("confirmation");
            data["booking"]["guest_name"] = guest.into();
            data["hotel"]["name"] = guest.into();
            let document = built_in("confirmation", &data);
            let words = crate::tools::words(&document);
            assert!(words.matches(guest).count() >= 2, "{guest}: {words}");
        }
    }

    #[test]
    fn built_in_documents_are_in_the_language_of_the_guest() {
        for (language, expected) in [
            ("de", ["Buchungsbestätigung", "Zahlungsbeleg", "Erstattungsbeleg"]),
            ("ja", ["予約確認書", "領収書", "返金明細書"]),
            ("ar", ["تأكيد الحجز", "الإيصال", "إيصال استرداد"]),
            // There are no texts in this language.
            ("ko", ["Booking confirmation", "Receipt", "Refund receipt"]),
        ] {
            for (name, title) in ["confirmation", "receipt", "refund-receipt"].into_iter().zip(expected) {
                let mut data = crate::tools::example(name);
                data["language"] = language.into();
                data["invoice"] = json!({"name": "Acme", "address": "Am Markt 1, Lübeck", "vat_id": "DE1"});
                let words = crate::tools::words(&built_in(name, &data));
                assert!(words.contains(title), "{language}, {name}: {words}");
                assert_eq!(words.contains("Acme"), name != "confirmation", "{language}, {name}: {words}");
            }
        }
    }

    #[test]
    fn text_in_two_directions_keeps_its_order() {
        let source = "Guest: فندق الكويت\n\nNear שלום today\n\nفندق Pearl";
        let document = pdf::document(source, "{}", Purpose::Document).expect("made");
        crate::tools::check(&document);
        // pdftotext moves the space behind such text to its front.
        let words = crate::tools::words(&document).replace(' ', "");
        assert!(words.contains("Guest:فندقالكويت"), "{words}");
        assert!(words.contains("Nearשלוםtoday"), "{words}");
        // The first letter decides where a line begins: on the right here, so that the Latin name is on the left.
        assert!(words.contains("Pearlفندق"), "{words}");
    }

    #[test]
    fn documents_are_small() {
        for (name, guest) in [
            ("receipt", "Ann"),
            ("receipt", "山田 太郎"),
            ("receipt", "محمد عبد السلام"),
            ("refund-receipt", "김민수"),
        ] {
            let mut data = crate::tools::example(name);
            data["guest_name"] = guest.into();
            let bytes = built_in(name, &data).len();
            assert!(bytes < 55_000, "{name} for {guest}: {bytes} bytes");
        }
    }

    #[test]
    fn the_same_data_makes_the_same_bytes() {
        for (name, guest) in
            [("confirmation", "Ann"), ("receipt", "山田 太郎 (محمد)"), ("refund-receipt", "Łukasz")]
        {
            let mut data = crate::tools::example(name);
            *data
                .pointer_mut(if name == "confirmation" { "/booking/guest_name" } else { "/guest_name" })
                .expect("a name") = guest.into();
            let first = built_in(name, &data);
            let source = source(name).expect("a built-in template");
            // At the same time too: documents share what was drawn before.
            std::thread::scope(|scope| {
                for _ in 0..4 {
                    scope.spawn(|| {
                        for _ in 0..5 {
                            let again =
                                pdf::document(source, &data.to_string(), Purpose::Document).expect("made");
                            assert!(again == first, "{name}");
                        }
                    });
                }
            });
        }
    }

    #[test]
    fn what_may_be_missing_may_be_missing() {
        let mut data = crate::tools::example("confirmation");
        for field in ["phone", "email"] {
            data["hotel"][field] = serde_json::Value::Null;
        }
        data["booking"].as_object_mut().expect("an object").remove("requests");
        data["taxes"] = json!([]);
        data["test"] = false.into();
        let document = built_in("confirmation", &data);
        let words = crate::tools::words(&document);
        assert!(
            !words.contains("TEST") && !words.contains("Special requests") && !words.contains("none"),
            "{words}"
        );
        let mut data = crate::tools::example("receipt");
        data.as_object_mut().expect("an object").remove("time_zone");
        built_in("receipt", &data);
        let mut data = crate::tools::example("refund-receipt");
        for field in ["time_zone", "reverses"] {
            data.as_object_mut().expect("an object").remove(field);
        }
        built_in("refund-receipt", &data);
    }

    #[test]
    fn the_document_of_a_cancelled_booking_says_so() {
        let mut data = crate::tools::example("confirmation");
        data["booking"]["status"] = "cancelled".into();
        data["cancellation"] =
            json!({"text": "This booking was cancelled by the hotel.", "open": false, "by": "hotel"});
        for test in [true, false] {
            data["test"] = test.into();
            let document = built_in("confirmation", &data);
            let words = crate::tools::words(&document);
            for expected in
                ["CANCELLED", "Your booking is cancelled", "Cancelled booking", "was cancelled by the hotel"]
            {
                assert!(words.contains(expected), "{expected}: {words}");
            }
            assert_eq!(words.contains("TEST"), test, "{words}");
            for absent in ["free of charge", "change or cancel", "confirmed", "Booking confirmation"] {
                assert!(!words.contains(absent), "{absent}: {words}");
            }
        }
    }

    #[test]
    fn a_refund_receipt_that_reverses_another_says_so() {
        let mut data = crate::tools::example("refund-receipt");
        data["reverses"] = "RF-000003".into();
        let document = built_in("refund-receipt", &data);
        let words = crate::tools::words(&document);
        assert!(
            words.contains("Reversal of a refund receipt") && words.contains("RF-000003 is void"),
            "{words}"
        );
    }

    #[test]
    fn the_confirmation_of_one_room_has_one_page() {
        for (language, nights) in [("en", 2), ("de", 1), ("de", 28), ("fr", 7), ("ja", 7), ("ar", 7)] {
            let mut data = crate::tools::example("confirmation");
            data["language"] = language.into();
            data["lines"] = vec![data["lines"][0].clone(); nights].into();
            data["periods"] =
                json!([{"date": "2026-12-18", "last": "2027-01-14", "nights": nights, "amount": 99_900}]);
            for (name, text) in [
                ("children", "3, 9"),
                ("meals", "Breakfast"),
                ("arrival_time", "22:30"),
                ("promo_code", "MAY"),
            ] {
                data["booking"][name] = text.into();
            }
            data["extras"] = vec![json!({"text": "Parking", "amount": 1_200}); 2].into();
            data["payments"] = vec![json!({"label": "Deposit", "text": "€100.00"}); 2].into();
            data["due"] = data["total"].clone();
            data["taxes_at_hotel"] = json!([{"name": "Tourist tax", "amount": 900}]);
            data["taxes"] = json!([data["taxes"][0], data["taxes"][1], data["taxes"][1]]);
            let text = crate::tools::text(&built_in("confirmation", &data));
            assert_eq!(text.trim().split('\u{c}').count(), 1, "{text}");
            assert!(!text.contains("https:"), "{text}");
        }
    }

    #[test]
    fn long_tables_take_more_pages() {
        let mut data = crate::tools::example("confirmation");
        let lines: Vec<_> =
            (0..90).map(|day| json!({"date": "2026-12-18", "amount": 10_000 + day})).collect();
        data["lines"] = lines.into();
        let document = built_in("confirmation", &data);
        let text = crate::tools::text(&document);
        let pages: Vec<&str> = text.split('\u{c}').filter(|page| !page.trim().is_empty()).collect();
        assert!(pages.len() >= 3, "{}", pages.len());
        for (number, page) in pages.iter().enumerate() {
            assert!(page.contains(&format!("Page {} of {}", number + 1, pages.len())), "{page}");
            assert!(page.contains("TEST"), "{page}");
            assert_eq!(
                page.contains("Night of"),
                page.contains("18 Dec 2026 "),
                "the header comes again: {page}"
            );
        }
    }

    #[test]
    fn the_invoice_of_a_company_has_a_thousand_stays() {
        let mut data = crate::tools::example("tax-invoice");
        let line = |nth: usize| {
            let text =
                format!("Guest{nth} Lovelace, Mary Somerville · 7K2M-4QXN · Voucher 4711 · Double room");
            json!({"text": text, "from": "2026-11-20", "to": "2026-11-20", "quantity": 1, "net": 9_346, "percent": 7})
        };
        data["lines"] = (1..=contracts::reservations::INVOICED_BOOKINGS_MAX).map(line).collect();
        data["booking"]["number"] = serde_json::Value::Null;
        // As long as the XML of an invoice with the most lines.
        data["factur_x"] = "x".repeat(1_500 * contracts::reservations::COMPANY_INVOICE_LINES_MAX).into();
        let words = crate::tools::words(&built_in("tax-invoice", &data));
        assert_eq!(words.matches("Lovelace,").count(), contracts::reservations::INVOICED_BOOKINGS_MAX);
        assert!(words.contains("Guest1000") && words.contains("IBAN"));
    }

    #[test]
    fn hostile_text_stays_text() {
        for hostile in HOSTILE {
            for (name, pointers) in [
                (
                    "confirmation",
                    &[
                        "/hotel/name",
                        "/hotel/address",
                        "/booking/guest_name",
                        "/booking/room_type",
                        "/booking/requests",
                        "/cancellation/text",
                        "/booking/number",
                        "/booking/url",
                        "/taxes/0/name",
                    ] as &[&str],
                ),
                (
                    "receipt",
                    &[
                        "/hotel/name",
                        "/guest_name",
                        "/booking/room",
                        "/number",
                        "/paid/method",
                        "/booking/number",
                    ],
                ),
                ("refund-receipt", &["/hotel/name", "/guest_name", "/number", "/reason", "/method"]),
            ] {
                let mut data = crate::tools::example(name);
                for pointer in pointers {
                    *data.pointer_mut(pointer).expect("a field") = hostile.into();
                }
                let document = built_in(name, &data);
                for structure in [b"javascript".as_slice(), b"/JS", b"evil", b"/Launch", b"alert"] {
                    assert!(
                        !document.windows(structure.len()).any(|window| window == structure),
                        "{hostile:?}"
                    );
                }
                assert_eq!(
                    document.windows(5).filter(|window| window == b"/Page").count(),
                    3,
                    "{hostile:?}: one page, its list, its link"
                );
            }
        }
    }

    #[test]
    fn text_is_shown_as_it_was_typed() {
        for typed in [
            "a (b) \\ c",
            "<script>alert(1)</script>",
            "**b** _i_ `c` [l](u) | # 1. - x",
            "{{ x }} {% y %}",
            "it's & \"q\"",
        ] {
            let mut data = crate::tools::example("confirmation");
            data["booking"]["guest_name"] = typed.into();
            let document = built_in("confirmation", &data);
            let words = crate::tools::words(&document);
            assert!(words.contains(typed), "{typed}: {words}");
        }
    }

    #[test]
    fn long_text_is_broken_and_bounded() {
        for long in ["x".repeat(10_000), "Ł".repeat(10_000), "word ".repeat(2_000), "山".repeat(3_000)] {
            let mut data = crate::tools::example("confirmation");
            data["booking"]["guest_name"] = long.clone().into();
            data["hotel"]["name"] = long.into();
            built_in("confirmation", &data);
        }
        let mut data = crate::tools::example("confirmation");
        data["booking"]["requests"] = "x ".repeat(120_000).into();
        let refused =
            pdf::document(source("confirmation").expect("built in"), &data.to_string(), Purpose::Document);
        assert!(
            matches!(&refused, Err(Refusal::TooLarge(Excess::Pages { max: 50 }))),
            "{:?}",
            refused.map(|d| d.len())
        );
    }

    #[test]
    fn the_language_of_templates() {
        let source = "# Title\n\nText *slanted*, **strong**, `code` and [a link](https://example.org).\n\n- one\n- two\n  1. three\n\n> quoted\n\n\
                      ---\n\n| Item | Price |\n|:--|--:|\n| Tea | 1 |\n| **Sum** | **1** |\n\n```\nlet x = 1;\n```\n\n```page\n```\n\n## Next\n\nLast.";
        let document = pdf::document(source, "{}", Purpose::Document).expect("made");
        crate::tools::check(&document);
        let text = crate::tools::text(&document);
        crate::tools::golden("language.txt", &text);
        assert!(document.windows(4).any(|window| window == b"/URI"), "the link can be followed");
    }
}
