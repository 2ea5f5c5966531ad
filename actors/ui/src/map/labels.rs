//! Finds places for labels, so that none covers another.

use serde::Serialize;

use super::projection::Point;

/// A rectangle in pixels.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub(super) struct Area {
    x: i32,
    y: i32,
    width: i32,
    height: i32,
}

impl Area {
    fn around(middle: Point, width: i32, height: i32) -> Self {
        Self { x: middle.x - width / 2, y: middle.y - height / 2, width, height }
    }

    pub fn middle(&self) -> Point {
        Point { x: self.x + self.width / 2, y: self.y + self.height / 2 }
    }

    pub fn overlaps(&self, other: &Self) -> bool {
        self.x < other.x + other.width
            && other.x < self.x + self.width
            && self.y < other.y + other.height
            && other.y < self.y + self.height
    }

    pub fn is_within(&self, width: i32, height: i32) -> bool {
        const EDGE: i32 = 2;
        self.x >= EDGE
            && self.y >= EDGE
            && self.x + self.width <= width - EDGE
            && self.y + self.height <= height - EDGE
    }
}

/// The labels of a map so far.
pub(super) struct Labels {
    width: i32,
    height: i32,
    taken: Vec<Area>,
    /// Positions that labels cover only if there is no other place.
    dots: Vec<Area>,
}

/// Where a label can be, from the best place on: steps of half its width and of its height from the position.
const DIRECTIONS: [(i32, i32); 8] = [(0, -1), (1, 0), (-1, 0), (0, 1), (1, -1), (-1, -1), (1, 1), (-1, 1)];

/// The distances between a position and the edge of its label, in pixels.
const GAPS: [i32; 4] = [7, 16, 30, 48];

impl Labels {
    pub fn new(width: i32, height: i32) -> Self {
        Self { width, height, taken: Vec::new(), dots: Vec::new() }
    }

    /// Avoids covering a position.
    pub fn keep_visible(&mut self, at: Point) {
        const DOT: i32 = 10;
        self.dots.push(Area::around(at, DOT, DOT));
    }

    /// Places a label beside a position. `None` if there is no place.
    pub fn place_near(&mut self, at: Point, width: f64, height: f64) -> Option<Area> {
        let width = width.ceil() as i32;
        let height = height.ceil() as i32;
        let places = GAPS.iter().flat_map(|gap| {
            DIRECTIONS.iter().map(move |(across, along)| {
                let x = at.x + across * (width / 2 + gap);
                let y = at.y + along * (height / 2 + gap);
                Area::around(Point { x, y }, width, height)
            })
        });
        let free = |place: &Area| self.is_free(place);
        let clear = |place: &Area| free(place) && !self.dots.iter().any(|dot| dot.overlaps(place));
        let found = places.clone().find(clear).or_else(|| places.clone().find(free))?;
        self.taken.push(found);
        Some(found)
    }

    /// Places a label exactly on a position. `None` if it would cover another one.
    pub fn place_at(&mut self, at: Point, width: f64, height: f64) -> Option<Area> {
        let place = Area::around(at, width.ceil() as i32, height.ceil() as i32);
        let found = Some(place).filter(|place| self.is_free(place))?;
        self.taken.push(found);
        Some(found)
    }

    fn is_free(&self, place: &Area) -> bool {
        place.is_within(self.width, self.height) && !self.taken.iter().any(|other| other.overlaps(place))
    }
}

/// The approximate width of a text in the font of the pages, rather too wide than too narrow.
pub(super) fn text_width(text: &str, size: f64) -> f64 {
    let ems = |letter: char| match letter {
        '.' | ',' | '\'' | '’' | ' ' | '\u{a0}' | '\u{202f}' | 'i' | 'l' | 'j' | 'I' | '-' => 0.32,
        '\u{200e}' | '\u{200f}' | '\u{2066}'..='\u{2069}' => 0.0,
        'm' | 'w' | 'M' | 'W' => 0.95,
        letter if letter < '\u{2e80}' => 0.66,
        _ => 1.0,
    };
    text.chars().map(ems).sum::<f64>() * size
}
