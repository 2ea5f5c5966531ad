//! Embedded fonts, and those of the operator's folder.

use std::path::Path;

use pdf::{FontError, Purpose};

use crate::tools;

mod with_tools {
    use super::*;

    #[test]
    fn all_fonts_are_embedded() {
        let source = "# Title\n\nText, *slanted*, **strong**, ***both***, `code`, Łódź";
        let document = pdf::document(source, "{}", Purpose::Document).expect("made");
        let fonts = tools::fonts(&document);
        assert!(fonts.len() == 7 && fonts.iter().all(|(_, is_embedded)| *is_embedded), "{fonts:?}");
    }

    #[test]
    fn the_fonts_of_a_folder_draw_other_scripts() {
        let tests = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests");
        assert!(matches!(pdf::use_fonts(&tests.join("golden")), Err(FontError::Empty)));
        assert!(matches!(pdf::use_fonts(&tests.join("missing")), Err(FontError::Unreadable { .. })));
        pdf::use_fonts(&tests.join("fonts")).expect("fonts");
        let source = "Guest: ნინო ბერიძე (Nino)\n\n**ნინო**\n\n**রবীন্দ্রনাথ ঠাকুর**";
        let document = pdf::document(source, "{}", Purpose::Document).expect("made");
        tools::check(&document);
        let (fonts, words) = (tools::fonts(&document), tools::words(&document));
        for name in ["NotoSansGeorgian-Regular", "NotoSansGeorgian-Bold", "NotoSansBengali-Regular"] {
            assert!(fonts.contains(&(name.to_owned(), true)), "{name}: {fonts:?}");
        }
        assert!(words.contains("Guest: ნინო ბერიძე (Nino)") && words.contains("ঠাকুর"), "{words}");
    }
}
