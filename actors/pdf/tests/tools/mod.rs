//! Checks of documents with qpdf and pdftotext.

use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};

/// The data of a built-in template's example.
pub fn example(name: &str) -> serde_json::Value {
    let path = format!("{}/samples/{name}.json", env!("CARGO_MANIFEST_DIR"));
    serde_json::from_str(&std::fs::read_to_string(path).expect("an example")).expect("JSON")
}

/// Runs a tool on a document.
fn run(tool: &str, before: &[&str], document: &[u8], after: &[&str]) -> (bool, String) {
    let tool = prerequisites::program(tool);
    static COUNTER: AtomicU32 = AtomicU32::new(0);
    let name = format!("document-{}-{}.pdf", std::process::id(), COUNTER.fetch_add(1, Ordering::Relaxed));
    let file = std::env::temp_dir().join(name);
    std::fs::write(&file, document).expect("written");
    let output = Command::new(tool).args(before).arg(&file).args(after).stdin(Stdio::null()).output();
    std::fs::remove_file(&file).expect("removed");
    let output = output.expect("the tool starts");
    let text =
        String::from_utf8_lossy(&output.stdout).into_owned() + &String::from_utf8_lossy(&output.stderr);
    (output.status.success(), text)
}

/// Checks a document's structure.
pub fn check(document: &[u8]) {
    let (sound, said) = run("qpdf", &["--check"], document, &[]);
    assert!(sound && said.contains("No syntax or stream encoding errors"), "{said}");
}

/// The names of a document's fonts, and whether each is embedded.
pub fn fonts(document: &[u8]) -> Vec<(String, bool)> {
    let (_, table) = run("pdffonts", &[], document, &[]);
    let font = |line: &str| {
        let columns: Vec<&str> = line.split_whitespace().collect();
        (columns[0].rsplit('+').next().unwrap_or_default().to_owned(), columns[columns.len() - 5] == "yes")
    };
    table.lines().skip(2).map(font).collect()
}

/// The text of a document in its layout on the page.
pub fn text(document: &[u8]) -> String {
    let (done, text) = run("pdftotext", &["-layout", "-enc", "UTF-8"], document, &["-"]);
    assert!(done, "{text}");
    text
}

/// The text, with all white space collapsed to single spaces, and without the marks of direction that pdftotext adds.
pub fn words(document: &[u8]) -> String {
    let is_mark = |character: char| matches!(character, '\u{202a}'..='\u{202e}');
    text(document).replace(is_mark, "").split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Compares with the golden file; `REWRITE_GOLDENS=1` renews it.
pub fn golden(name: &str, text: &str) {
    let path = format!("{}/tests/golden/{name}", env!("CARGO_MANIFEST_DIR"));
    let text: String = text.lines().map(|line| format!("{}\n", line.trim_end())).collect();
    let text = text.trim_end_matches(['\n', '\u{c}']).to_owned() + "\n";
    if std::env::var_os("REWRITE_GOLDENS").is_some() {
        std::fs::create_dir_all(format!("{}/tests/golden", env!("CARGO_MANIFEST_DIR"))).expect("a directory");
        std::fs::write(&path, &text).expect("written");
    }
    let expected = std::fs::read_to_string(&path).expect("a golden file");
    assert!(text == expected, "{name} is now:\n{text}");
}
