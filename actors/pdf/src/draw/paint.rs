//! Draws pages.

use std::io;

use super::embed::Fonts;
use super::faces::Face;
use super::flow;
use super::operators::{Content, Operator};
use super::sheet::{Mark, Page};
use super::standard;
use super::style::{Font, Ink, PAGE_HEIGHT};

/// The operators that draw a page.
pub(super) fn content(page: &Page, fonts: &mut Fonts) -> io::Result<Vec<u8>> {
    let mut content = Content::default();
    let mut dipped = None;
    let mut loaded = None;
    let mut dip = |content: &mut Content, ink: Ink| {
        if dipped.replace(ink) != Some(ink) {
            content.operator(Operator::FillInk(ink));
        }
    };
    for mark in page {
        match mark {
            Mark::Text { x, y, text, font, size, ink, face, level } => {
                dip(&mut content, *ink);
                content.text("BT\n");
                if let Some(face) = face {
                    loaded = None;
                    position(&mut content, *x, PAGE_HEIGHT - y);
                    // A font without a bold weight is drawn with thicker strokes.
                    let thicker = *face == Face::Cjk && matches!(font, Font::Bold | Font::BoldItalic);
                    if thicker {
                        content.operator(Operator::StrokeInk(*ink));
                        content.text(format!("2 Tr {} w\n", hundredths(size * 0.03)));
                    }
                    content.text(fonts.draw(*face, hundredths(*size), text, flow::direction(*level)));
                    if thicker {
                        content.text("0 Tr\n");
                    }
                } else {
                    let load = Operator::Font(*font, whole(*size));
                    if loaded.replace(load) != Some(load) {
                        content.operator(load);
                    }
                    position(&mut content, *x, PAGE_HEIGHT - y);
                    content.text("(");
                    content.text(standard::string(text));
                    content.text(") Tj\n");
                }
                content.text("ET\n");
            }
            Mark::Fill { x, y, width, height, ink } => {
                dip(&mut content, *ink);
                let left = whole(*x);
                let right = whole(x + width);
                let bottom = whole(PAGE_HEIGHT - y - height);
                let top = whole(PAGE_HEIGHT - y);
                content.operator(Operator::Rectangle(left, bottom, right - left, top - bottom));
                content.operator(Operator::Fill);
            }
            Mark::Qr { x, y, modules, across } => qr(&mut content, (*x, *y), modules, *across),
            Mark::Logo { x, y, width, height } => {
                // pdf-canvas has no images.
                let bottom = PAGE_HEIGHT - y - height;
                content.text(format!("q {width:.2} 0 0 {height:.2} {x:.2} {bottom:.2} cm /Logo Do Q\n"));
            }
            // Links are written with the page, not drawn.
            Mark::Link { .. } => {}
        }
    }
    content.finish()
}

/// Two steps, since a document has many positions, but few columns and lines.
fn position(content: &mut Content, x: f32, y: f32) {
    content.operator(Operator::Right(whole(x)));
    content.operator(Operator::Up(whole(y)));
}

/// A line for each run of dark modules in a row.
fn qr(content: &mut Content, at: (f32, f32), modules: &[bool], across: u8) {
    content.operator(Operator::Save);
    content.operator(Operator::StrokeInk(Ink::Dark));
    content.operator(Operator::LineWidth);
    content.operator(Operator::Modules { left: whole(at.0), top: whole(PAGE_HEIGHT - at.1), across });
    for row in modules.chunks(usize::from(across)) {
        let mut from = 0;
        for run in row.chunk_by(|one, other| one == other) {
            let to = from + run.len() as u8;
            if run[0] {
                content.operator(Operator::Dark { from, to });
            }
            from = to;
        }
        content.operator(Operator::Stroke);
        content.operator(Operator::NextRow);
    }
    content.operator(Operator::Restore);
}

/// In hundredths of a point.
fn whole(measure: f32) -> i32 {
    (measure * 100.0).round() as i32
}

/// Rounds to a hundredth of a point.
pub(super) fn hundredths(measure: f32) -> f32 {
    (measure * 100.0).round() / 100.0
}
