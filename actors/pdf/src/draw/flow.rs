//! Line breaking.

use rustybuzz::Direction;
use unicode_bidi::{BidiInfo, Level};
use unicode_normalization::char::is_combining_mark;

use super::blocks::Inline;
use super::faces::Face;
use super::script::{self, Directions};
use super::standard;
use super::style::{Font, Ink};

/// Room for the further words of a run, so that it seldom has to grow.
const RUN_BYTES: usize = 64;

/// The style of a piece of text.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) struct Look {
    pub size: f32,
    pub ink: Ink,
    /// The font of text that is not bold, italic or code.
    pub font: Font,
}

/// Text of one style on one line.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Run {
    /// The distance from the left end of the line, in points.
    pub x: f32,
    pub width: f32,
    pub text: String,
    pub font: Font,
    pub size: f32,
    pub ink: Ink,
    /// The font that replaces `font`, if that lacks the text.
    pub face: Option<Face>,
    /// Odd if it runs from right to left.
    pub level: Level,
    pub link: Option<String>,
}

impl Run {
    /// The width of `text` in the font of this run.
    fn measure(&self, text: &str) -> f32 {
        match self.face {
            Some(face) => face.width(self.size, text, direction(self.level)),
            None => standard::width(self.font, self.size, text),
        }
    }
}

/// The direction of text of a level.
pub(super) fn direction(level: Level) -> Direction {
    if level.is_rtl() { Direction::RightToLeft } else { Direction::LeftToRight }
}

/// One line.
#[derive(Debug, Clone, PartialEq, Default)]
pub(super) struct Line {
    /// In the order in which they are read.
    pub runs: Vec<Run>,
    pub width: f32,
}

impl Line {
    /// Places the runs next to each other, from left to right.
    fn place(&mut self) {
        let levels: Vec<Level> = self.runs.iter().map(|run| run.level).collect();
        if levels.iter().all(Level::is_ltr) {
            return;
        }
        let mut x = 0.0;
        for run in BidiInfo::reorder_visual(&levels) {
            self.runs[run].x = x;
            x += self.runs[run].width;
        }
    }
}

/// Breaks text into lines of at most `width`. There is at least one line.
pub(super) fn lines(inlines: &[Inline], look: Look, width: f32) -> Vec<Line> {
    let mut flow = Flow { lines: vec![Line::default()], room: width.max(look.size), gap: None };
    let mut directions = Directions::new(inlines);
    for inline in inlines {
        match inline {
            Inline::Break => {
                directions.pieces("\n", look.font);
                flow.end_line();
            }
            Inline::Text(span) => {
                let font = match (span.code, span.bold, span.italic) {
                    (true, ..) => Font::Mono,
                    (false, true, true) => Font::BoldItalic,
                    (false, true, false) => Font::Bold,
                    (false, false, true) => Font::Italic,
                    (false, false, false) => look.font,
                };
                let ink = if span.link.is_some() { Ink::Green } else { look.ink };
                for piece in directions.pieces(&span.text, font) {
                    let run = Run {
                        x: 0.0,
                        width: 0.0,
                        text: String::new(),
                        font,
                        size: look.size,
                        ink,
                        face: piece.face,
                        level: piece.level,
                        link: span.link.clone(),
                    };
                    flow.text(piece.text, &run);
                }
            }
        }
    }
    flow.lines.iter_mut().for_each(Line::place);
    flow.lines
}

/// Like [`lines`], for text of one style, truncated after `most` lines.
pub(super) fn plain(text: &str, look: Look, width: f32, most: usize) -> Vec<Line> {
    let span = super::blocks::Span { text: super::parse::sanitised(text), ..Default::default() };
    let mut lines = lines(&[Inline::Text(span)], look, width);
    if lines.len() > most {
        lines.truncate(most);
        if let Some(last) = lines.last_mut() {
            cut(last, width);
        }
    }
    lines
}

/// Ends a line with an ellipsis, within `width`.
fn cut(line: &mut Line, width: f32) {
    let Some(last) = line.runs.last() else { return };
    // Other fonts may lack the ellipsis; the standard fonts have it.
    let mut end = Run { text: "…".to_owned(), face: None, ..last.clone() };
    end.width = end.measure(&end.text);
    while let Some(run) = line.runs.last_mut() {
        let others = line.width - run.width;
        run.text.pop();
        run.text.truncate(run.text.trim_end().len());
        run.width = run.measure(&run.text);
        line.width = others + run.width;
        if run.text.is_empty() {
            line.runs.pop();
        } else if line.width + end.width <= width {
            break;
        }
    }
    end.x = line.width;
    line.width += end.width;
    line.runs.push(end);
    line.place();
}

struct Flow {
    lines: Vec<Line>,
    room: f32,
    /// The white space before the next word: its width in points, and its direction.
    gap: Option<(f32, Level)>,
}

impl Flow {
    fn line(&mut self) -> &mut Line {
        self.lines.last_mut().expect("never without a line")
    }

    fn end_line(&mut self) {
        self.gap = None;
        self.lines.push(Line::default());
    }

    fn text(&mut self, text: &str, run: &Run) {
        let space = run.measure(" ");
        for word in text.split_inclusive(' ') {
            let bare = word.trim_end_matches(' ');
            for part in script::parts(bare, run.face) {
                let width = run.measure(part);
                if width <= self.room {
                    self.word(part, width, space, run);
                } else {
                    self.long_word(part, space, run);
                }
            }
            if bare.len() < word.len() {
                self.gap = Some((space, run.level));
            }
        }
    }

    fn word(&mut self, word: &str, width: f32, space: f32, run: &Run) {
        let room = self.room;
        let gap = self.gap.map_or(0.0, |(gap, _)| gap);
        if self.line().width > 0.0 && self.line().width + gap + width > room {
            self.end_line();
        }
        let gap = self.gap.take().filter(|_| self.line().width > 0.0);
        let line = self.line();
        // The space is text too, so that whoever copies the line gets it. It belongs to the run with its direction, and if both have it,
        // to the one with its width.
        let (gap, mine) = match (gap, line.runs.last()) {
            (Some((_, level)), Some(last)) if last.level != level => (space, true),
            (Some((gap, level)), _) => (gap, (gap, level) == (space, run.level)),
            (None, _) => (0.0, true),
        };
        let space = if gap > 0.0 { " " } else { "" };
        if let Some(last) = line.runs.last_mut()
            && (last.font, last.face, last.level, &last.link, last.ink)
                == (run.font, run.face, run.level, &run.link, run.ink)
            && mine
        {
            last.text.push_str(space);
            last.text.push_str(word);
            last.width += gap + width;
        } else if mine {
            let x = line.width;
            let mut text = String::with_capacity(RUN_BYTES);
            text.extend([space, word]);
            line.runs.push(Run { x, width: gap + width, text, ..run.clone() });
        } else {
            if let Some(last) = line.runs.last_mut() {
                last.text.push_str(space);
                last.width += gap;
            }
            let x = line.width + gap;
            let text = word.to_owned();
            line.runs.push(Run { x, width, text, ..run.clone() });
        }
        line.width += gap + width;
    }

    /// Breaks a word that is longer than a line.
    fn long_word(&mut self, word: &str, space: f32, run: &Run) {
        let room = self.room;
        let mut part = String::new();
        let mut width = 0.0;
        for character in word.chars() {
            let wide = run.measure(character.encode_utf8(&mut [0; 4]));
            if width + wide > room && !part.is_empty() && !is_combining_mark(character) {
                self.word(&part, width, space, run);
                part.clear();
                width = 0.0;
            }
            part.push(character);
            width += wide;
        }
        if !part.is_empty() {
            self.word(&part, width, space, run);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::blocks::Span;

    const LOOK: Look = Look { size: 10.0, ink: Ink::Dark, font: Font::Regular };

    fn texts(lines: &[Line]) -> Vec<String> {
        lines.iter().map(|line| line.runs.iter().map(|run| run.text.as_str()).collect()).collect()
    }

    fn span(text: &str) -> Inline {
        Inline::Text(Span { text: text.into(), ..Span::default() })
    }

    #[test]
    fn breaks_between_words_and_within_long_ones() {
        assert_eq!(texts(&lines(&[span("one two three")], LOOK, 40.0)), ["one two", "three"]);
        assert_eq!(texts(&lines(&[span("a"), Inline::Break, span("b")], LOOK, 40.0)), ["a", "b"]);
        let broken = lines(&[span(&"W".repeat(10_000))], LOOK, 100.0);
        assert!(broken.len() > 900 && broken.iter().all(|line| line.width <= 100.0), "{}", broken.len());
        assert_eq!(texts(&lines(&[], LOOK, 40.0)), [""]);
    }

    #[test]
    fn changes_of_style_keep_their_spaces() {
        let bold = Inline::Text(Span { text: "bold".into(), bold: true, ..Span::default() });
        let set = lines(&[span("some "), bold, span(" text")], LOOK, 400.0);
        assert_eq!(texts(&set), ["some bold text"]);
        assert_eq!(set[0].runs.len(), 3);
    }

    #[test]
    fn cuts_what_is_too_long() {
        let cut = plain("one two three", LOOK, 20.0, 2);
        assert_eq!(texts(&cut), ["one", "tw…"]);
        assert_eq!(texts(&plain("Łódź Łódź", LOOK, 30.0, 1)), ["Łód…"]);
    }

    #[test]
    fn runs_are_placed_by_direction_and_kept_in_the_order_of_reading() {
        // As they are read, and as they are seen.
        for (text, read, seen) in [
            ("Pearl الكويت now", ["Pearl ", "الكويت", " now"].as_slice(), [0, 1, 2].as_slice()),
            ("فندق Pearl الكويت", &["فندق ", "Pearl", " الكويت"], &[2, 1, 0]),
            ("שלום (Tel Aviv)", &["שלום ", "(", "Tel Aviv", ")"], &[3, 2, 1, 0]),
        ] {
            let lines = lines(&[span(text)], LOOK, 400.0);
            let runs = &lines[0].runs;
            assert_eq!(runs.iter().map(|run| run.text.as_str()).collect::<Vec<_>>(), read);
            let mut order: Vec<usize> = (0..runs.len()).collect();
            order.sort_by(|one, other| runs[*one].x.total_cmp(&runs[*other].x));
            assert_eq!(order, seen, "{text}");
            let end = order.last().map(|last| runs[*last].x + runs[*last].width);
            assert!((end.unwrap_or_default() - lines[0].width).abs() < 0.01, "{text}");
        }
    }
}
