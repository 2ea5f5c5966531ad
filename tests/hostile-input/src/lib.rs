//! Deep and wide inputs for the parsers of outside bytes.
//!
//! Random bytes rarely get past a parser's first check. These inputs repeat pieces of the format's own syntax until they reach the
//! largest size that the parser accepts. A stack overflow ends the test's process, and an endless run meets the test runner's limit.

use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::{Config, TestRunner, contextualize_config};

/// `PROPTEST_CASES` overrides it.
const CASES: u32 = 24;

/// The syntax of a format.
#[derive(Debug, Clone, Copy)]
pub struct Syntax {
    /// The beginnings and ends of whole inputs.
    pub frames: &'static [(&'static str, &'static str)],
    /// Each is repeated. The repeats of its second part follow those of its first, so that pairs nest.
    pub pieces: &'static [(&'static str, &'static str)],
    /// The innermost text.
    pub core: &'static str,
    pub bytes_max: usize,
}

impl Syntax {
    /// Calls `parse` with the longest run of each piece in each frame, and then with random mixtures of runs.
    ///
    /// # Panics
    /// When `parse` does.
    pub fn fuzz(self, parse: impl Fn(&str)) {
        for frame in self.frames {
            for piece in self.pieces {
                parse(&self.text(*frame, &[(*piece, usize::MAX)]));
            }
        }
        let run = (select(self.pieces), select(&[1, 2, 9, 70, 3_000, usize::MAX]));
        let inputs = (select(self.frames), prop::collection::vec(run, 1..6));
        let config = Config { cases: CASES, failure_persistence: None, ..Config::default() };
        let fuzzed = TestRunner::new(contextualize_config(config)).run(&inputs, |(frame, runs)| {
            parse(&self.text(frame, &runs));
            Ok(())
        });
        fuzzed.unwrap_or_else(|failure| panic!("{failure}"));
    }

    /// Each run is inside the one before it, and gets an equal share of the size at most.
    fn text(self, (first, last): (&str, &str), runs: &[((&str, &str), usize)]) -> String {
        let share = (self.bytes_max - first.len() - self.core.len() - last.len()) / runs.len();
        let inner = runs.iter().rev().fold(self.core.to_owned(), |inner, ((open, close), count)| {
            let count = (*count).min(share / (open.len() + close.len()));
            [open.repeat(count), inner, close.repeat(count)].concat()
        });
        [first, &inner, last].concat()
    }
}
