//! Pages, filled from top to bottom.

use contracts::pdf::Excess;
use unicode_bidi::Level;

use super::DrawError;
use super::faces::Face;
use super::flow::{Line, Run};
use super::style::{BOTTOM, Font, Ink, MARGIN, PAGE_WIDTH, QR, TOP, WIDTH};

/// A mark on a page. Measures are in points from the top left corner; `y` is the baseline of text.
#[derive(Debug, Clone, PartialEq)]
pub(super) enum Mark {
    Text { x: f32, y: f32, text: String, font: Font, size: f32, ink: Ink, face: Option<Face>, level: Level },
    Fill { x: f32, y: f32, width: f32, height: f32, ink: Ink },
    Qr { x: f32, y: f32, modules: Vec<bool>, across: u8 },
    Logo { x: f32, y: f32, width: f32, height: f32 },
    Link { x: f32, y: f32, width: f32, height: f32, to: String },
}

/// The marks of a page in drawing order.
pub(super) type Page = Vec<Mark>;

/// The pages so far, and the next position on the last page.
///
/// Positions are those of a document that is written from left to right. In one that is written from right to left, all marks are
/// mirrored when they are added.
pub(super) struct Sheet {
    pub pages: Vec<Page>,
    /// The next position, from the top of the page.
    pub y: f32,
    /// Where text begins on pages after the first.
    pub top: f32,
    /// The block on the right: its lower end and its width.
    pub beside: Option<(f32, f32)>,
    pages_max: usize,
    direction: Direction,
}

/// The direction in which a document is written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Direction {
    LeftToRight,
    RightToLeft,
}

impl Sheet {
    pub(super) fn new(pages_max: usize, direction: Direction) -> Self {
        Self { pages: vec![Page::new()], y: TOP, top: TOP, beside: None, pages_max, direction }
    }

    /// Whether the document is written from right to left.
    pub(super) fn is_mirrored(&self) -> bool {
        self.direction == Direction::RightToLeft
    }

    /// The left end of something that is `width` wide.
    pub(super) fn left(&self, x: f32, width: f32) -> f32 {
        match self.direction {
            Direction::LeftToRight => x,
            Direction::RightToLeft => PAGE_WIDTH - x - width,
        }
    }

    /// Adds a rectangle to the last page.
    pub(super) fn fill(&mut self, x: f32, y: f32, width: f32, height: f32, ink: Ink) {
        let x = self.left(x, width);
        self.mark(Mark::Fill { x, y, width, height, ink });
    }

    /// Adds a QR code to the last page.
    pub(super) fn qr(&mut self, x: f32, y: f32, modules: Vec<bool>, across: u8) {
        let x = self.left(x, QR);
        self.mark(Mark::Qr { x, y, modules, across });
    }

    /// Adds the logo to the last page.
    pub(super) fn logo(&mut self, x: f32, y: f32, width: f32, height: f32) {
        let x = self.left(x, width);
        self.mark(Mark::Logo { x, y, width, height });
    }

    fn mark(&mut self, mark: Mark) {
        self.pages.last_mut().expect("never without a page").push(mark);
    }

    /// A thin rule at `y`.
    pub(super) fn rule(&mut self, x: f32, width: f32, thickness: f32, ink: Ink) {
        self.fill(x, self.y, width, thickness, ink);
    }

    pub(super) fn new_page(&mut self) -> Result<(), DrawError> {
        if self.pages.len() >= self.pages_max {
            return Err(Excess::Pages { max: self.pages_max as u32 }.into());
        }
        self.pages.push(Page::new());
        self.y = self.top;
        self.beside = None;
        Ok(())
    }

    /// Continues on the next page unless this much height is left.
    pub(super) fn need(&mut self, height: f32) -> Result<(), DrawError> {
        if self.y + height > BOTTOM && self.y > self.top { self.new_page() } else { Ok(()) }
    }

    /// Adds vertical space, except at the top of a page.
    pub(super) fn skip(&mut self, height: f32) {
        if self.y > self.top {
            self.y += height;
        }
    }

    /// Moves below the block on the right.
    pub(super) fn clear(&mut self) {
        if let Some((bottom, _)) = self.beside.take() {
            self.y = self.y.max(bottom);
        }
    }

    /// The available width from `x` on.
    pub(super) fn room(&mut self, x: f32) -> f32 {
        let all = MARGIN + WIDTH - x;
        match self.beside {
            Some((bottom, taken)) if self.y < bottom => all - taken,
            _ => all,
        }
    }

    /// Sets a line at `x` with its baseline at `y`.
    pub(super) fn line(&mut self, line: &Line, x: f32, y: f32) {
        let x = self.left(x, line.width);
        for run in &line.runs {
            self.run(run, x + run.x, y);
        }
    }

    fn run(&mut self, run: &Run, x: f32, y: f32) {
        if let Some(to) = &run.link {
            let y = y - run.size;
            let height = run.size * 1.3;
            self.mark(Mark::Link { x, y, width: run.width, height, to: to.clone() });
        }
        let Run { font, size, ink, face, level, .. } = *run;
        self.mark(Mark::Text { x, y, text: run.text.clone(), font, size, ink, face, level });
    }
}
