//! An SVG writer. Shapes are styled with presentation attributes only, which a content security policy does not block.

use std::fmt::Write;

use super::colour::Colour;

/// An SVG document under construction. Shapes outside of the picture are left out, and successive rectangles of one colour are
/// one element, so that pictures are small and phones draw them fast.
pub(super) struct Canvas {
    out: String,
    names: u32,
    /// The left and the right edge of the picture.
    edges: (f32, f32),
    /// The colour of the rectangles whose element is not closed yet.
    open: Option<Colour>,
}

/// The largest width of a symbol or of a line.
const PART_WIDTH_MAX: f32 = 120.0;

/// A number with at most one decimal: smaller differences are not visible.
struct Short(f32);

impl std::fmt::Display for Short {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let tenths = (self.0 * 10.0).round() as i32;
        if tenths % 10 == 0 { write!(f, "{}", tenths / 10) } else { write!(f, "{}", tenths as f32 / 10.0) }
    }
}

impl Canvas {
    /// An empty picture of this size.
    pub fn new(width: f32, height: f32) -> Self {
        Self::view(0.0, 0.0, width, height)
    }

    /// An empty picture that shows this part of the plane.
    pub fn view(x: f32, y: f32, width: f32, height: f32) -> Self {
        let mut out = String::with_capacity(12_000);
        let [left, top, w, h] = [x, y, width, height].map(Short);
        let _ = write!(
            out,
            r#"<svg xmlns="http://www.w3.org/2000/svg" viewBox="{left} {top} {w} {h}" width="{w}" height="{h}" preserveAspectRatio="xMidYMax slice">"#
        );
        Self { out, names: 0, edges: (x, x + width), open: None }
    }

    /// Returns the finished document.
    pub fn finish(mut self) -> String {
        self.close();
        self.out.push_str("</svg>");
        self.out
    }

    fn shape(&mut self, text: std::fmt::Arguments<'_>) {
        self.close();
        let _ = self.out.write_fmt(text);
    }

    /// Closes the element of successive rectangles.
    fn close(&mut self) {
        if let Some(fill) = self.open.take() {
            let _ = write!(self.out, r#"" fill="{fill}"/>"#);
        }
    }

    /// Whether nothing between `left` and `right` is in the picture.
    fn hides(&self, left: f32, right: f32) -> bool {
        right < self.edges.0 || left > self.edges.1
    }

    /// Draws a rectangle. `x` and `y` are its upper left corner.
    pub fn rect(&mut self, x: f32, y: f32, w: f32, h: f32, fill: Colour) {
        if self.hides(x, x + w) || w <= 0.0 || h <= 0.0 {
            return;
        }
        if self.open != Some(fill) {
            self.close();
            self.out.push_str(r#"<path d=""#);
            self.open = Some(fill);
        }
        let _ = write!(self.out, "M{} {}h{}v{}h{}z", Short(x), Short(y), Short(w), Short(h), Short(-w));
    }

    /// Draws many rectangles of one size and colour as one path. Used for the windows of distant buildings.
    pub fn rects(&mut self, at: &[(f32, f32)], w: f32, h: f32, fill: Colour) {
        let mut seen = at.iter().filter(|(x, _)| !self.hides(*x, x + w)).peekable();
        if seen.peek().is_none() {
            return;
        }
        let mut data = String::new();
        for (x, y) in seen {
            // Whole units are precise enough for distant buildings.
            let _ = write!(data, "M{x:.0} {y:.0}h{w}v{h}h-{w}z");
        }
        self.path(&data, fill);
    }

    /// Draws a rectangle with round corners.
    pub fn plate(&mut self, x: f32, y: f32, w: f32, h: f32, radius: f32, fill: Colour) {
        if self.hides(x, x + w) {
            return;
        }
        let [x, y, w, h, r] = [x, y, w.max(0.0), h.max(0.0), radius].map(Short);
        self.shape(format_args!(
            r#"<rect x="{x}" y="{y}" width="{w}" height="{h}" rx="{r}" fill="{fill}"/>"#
        ));
    }

    /// Draws a polygon.
    pub fn poly(&mut self, points: &[(f32, f32)], fill: Colour) {
        let (left, right) =
            points.iter().fold((f32::MAX, f32::MIN), |(left, right), (x, _)| (left.min(*x), right.max(*x)));
        if self.hides(left, right) {
            return;
        }
        self.close();
        self.out.push_str(r#"<path d="M"#);
        for (index, (x, y)) in points.iter().enumerate() {
            let join = if index == 0 { "" } else { "L" };
            let _ = write!(self.out, "{join}{} {}", Short(*x), Short(*y));
        }
        let _ = write!(self.out, r#"z" fill="{fill}"/>"#);
    }

    /// Draws a wall opening with a round head. `h` includes the head.
    pub fn arch(&mut self, x: f32, y: f32, w: f32, h: f32, fill: Colour) {
        if self.hides(x, x + w) {
            return;
        }
        let r = w / 2.0;
        let [x, y, up, w, down, r] = [x, y + h, r - h, w, h - r, r].map(Short);
        self.shape(format_args!(r#"<path d="M{x} {y}v{up}a{r} {r} 0 0 1 {w} 0v{down}z" fill="{fill}"/>"#));
    }

    /// Draws a circle.
    pub fn circle(&mut self, x: f32, y: f32, r: f32, fill: Colour) {
        if self.hides(x - r, x + r) {
            return;
        }
        let [x, y, r] = [x, y, r].map(Short);
        self.shape(format_args!(r#"<circle cx="{x}" cy="{y}" r="{r}" fill="{fill}"/>"#));
    }

    /// Draws an ellipse.
    pub fn ellipse(&mut self, x: f32, y: f32, rx: f32, ry: f32, fill: Colour) {
        if self.hides(x - rx, x + rx) {
            return;
        }
        let [x, y, rx, ry] = [x, y, rx, ry].map(Short);
        self.shape(format_args!(r#"<ellipse cx="{x}" cy="{y}" rx="{rx}" ry="{ry}" fill="{fill}"/>"#));
    }

    /// Draws the glow around a lamp.
    pub fn glow(&mut self, x: f32, y: f32, r: f32, fill: Colour) {
        if self.hides(x - r, x + r) {
            return;
        }
        for (share, opacity) in [(1.0, 0.10), (0.6, 0.16), (0.3, 0.3)] {
            let [x, y, r] = [x, y, r * share].map(Short);
            self.shape(format_args!(
                r#"<circle cx="{x}" cy="{y}" r="{r}" fill="{fill}" opacity="{opacity}"/>"#
            ));
        }
    }

    /// Fills the shape of some path data.
    pub fn path(&mut self, data: &str, fill: Colour) {
        self.shape(format_args!(r#"<path d="{data}" fill="{fill}"/>"#));
    }

    /// Draws a line along some path data.
    pub fn stroke(&mut self, data: &str, width: f32, colour: Colour) {
        let start = data.trim_start_matches('M').split(' ').next().and_then(|x| x.parse::<f32>().ok());
        if start.is_some_and(|x| self.hides(x - PART_WIDTH_MAX, x + PART_WIDTH_MAX)) {
            return;
        }
        self.shape(format_args!(
            r#"<path d="{data}" fill="none" stroke="{colour}" stroke-width="{}" stroke-linecap="round"/>"#,
            Short(width)
        ));
    }

    /// Fills the picture with a gradient from top to bottom.
    pub fn sky(&mut self, w: f32, h: f32, stops: [Colour; 3]) {
        let [top, middle, bottom] = stops;
        self.shape(format_args!(
            concat!(
                r#"<defs><linearGradient id="s" x1="0" y1="0" x2="0" y2="1"><stop stop-color="{}"/>"#,
                r#"<stop offset=".6" stop-color="{}"/><stop offset="1" stop-color="{}"/></linearGradient></defs>"#,
                r#"<rect width="{}" height="{}" fill="url(#s)"/>"#
            ),
            top, middle, bottom, Short(w), Short(h)
        ));
    }

    /// Defines a symbol. Returns its name for [`Canvas::place`].
    pub fn define(&mut self, draw: impl FnOnce(&mut Self)) -> u32 {
        self.names += 1;
        let name = self.names;
        self.shape(format_args!(r#"<defs><g id="d{name}">"#));
        // A symbol has coordinates of its own.
        let edges = std::mem::replace(&mut self.edges, (f32::MIN, f32::MAX));
        draw(self);
        self.edges = edges;
        self.shape(format_args!("</g></defs>"));
        name
    }

    /// Draws a defined symbol.
    pub fn place(&mut self, name: u32, x: f32, y: f32) {
        if self.hides(x - PART_WIDTH_MAX, x + PART_WIDTH_MAX) {
            return;
        }
        self.shape(format_args!(r##"<use href="#d{name}" x="{}" y="{}"/>"##, Short(x), Short(y)));
    }

    /// Draws the shapes of `draw` with an opacity from 0 to 1.
    pub fn faint(&mut self, opacity: f32, draw: impl FnOnce(&mut Self)) {
        self.shape(format_args!(r#"<g opacity="{opacity}">"#));
        draw(self);
        self.shape(format_args!("</g>"));
    }
}
