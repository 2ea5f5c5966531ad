//! Reads PDFs with third-party programs.

use std::process::Command;

use prerequisites::program;

/// Checks a PDF with `qpdf` and extracts its text with `pdftotext`.
///
/// # Panics
/// When the file is not a valid PDF.
pub fn pdf_text(bytes: &[u8]) -> String {
    assert!(
        bytes.starts_with(b"%PDF-"),
        "not a PDF: {}",
        String::from_utf8_lossy(&bytes[..bytes.len().min(200)])
    );
    let (qpdf, pdftotext) = (program("qpdf"), program("pdftotext"));
    let directory = tempfile::tempdir().expect("cannot create a temporary directory");
    let file = directory.path().join("document.pdf");
    std::fs::write(&file, bytes).expect("cannot write the PDF");
    let checked = Command::new(qpdf).arg("--check").arg(&file).output().expect("cannot run qpdf");
    assert!(checked.status.success(), "qpdf: {}", String::from_utf8_lossy(&checked.stderr));
    let read =
        Command::new(pdftotext).arg("-layout").arg(&file).arg("-").output().expect("cannot run pdftotext");
    assert!(read.status.success(), "pdftotext: {}", String::from_utf8_lossy(&read.stderr));
    String::from_utf8_lossy(&read.stdout).into_owned()
}
