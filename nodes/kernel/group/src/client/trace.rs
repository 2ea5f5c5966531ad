//! Trace contexts (W3C Trace Context): the ids that correlate the log lines, calls and outgoing requests of one request. They are
//! not stored.

use std::sync::Arc;

/// The length of a `traceparent` of version 00.
const PARENT_BYTES: usize = 55;
/// A longer `tracestate` is not passed on: 32 members, of which each system has to keep 512 bytes in all.
const STATE_BYTES_MAX: usize = 1024;
/// The flags that are passed on: "sampled" and "random trace id".
const FLAGS: u8 = SAMPLED | RANDOM;
const SAMPLED: u8 = 0b01;
const RANDOM: u8 = 0b10;

/// The place of an operation in a trace.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct TraceContext {
    trace_id: u128,
    span_id: u64,
    /// The operation that this one is a part of, or 0.
    parent_id: u64,
    flags: u8,
    state: Option<Arc<str>>,
}

impl TraceContext {
    /// The beginning of a trace.
    pub fn start() -> Self {
        let flags = if super::span::samples() { RANDOM | SAMPLED } else { RANDOM };
        let trace_id = rand::random::<u128>().max(1);
        Self { trace_id, span_id: new_span(), parent_id: 0, flags, state: None }
    }

    /// The place that `traceparent` and `tracestate` name. `None` if `traceparent` is invalid; an invalid `tracestate` is
    /// omitted.
    pub fn parse(parent: &str, state: Option<&str>) -> Option<Self> {
        let bytes = parent.as_bytes();
        let version = hex(parent.get(..2)?)?;
        let length_fits = match version {
            0 => bytes.len() == PARENT_BYTES,
            0xff => false,
            // Later versions add fields at the end.
            _ => bytes.len() == PARENT_BYTES || bytes.get(PARENT_BYTES) == Some(&b'-'),
        };
        let separated = [2, 35, 52].iter().all(|at| bytes.get(*at) == Some(&b'-'));
        if !length_fits || !separated {
            return None;
        }
        let trace_id = hex(parent.get(3..35)?)?;
        let span_id = u64::try_from(hex(parent.get(36..52)?)?).ok()?;
        let flags = hex(parent.get(53..55)?)? as u8 & FLAGS;
        if trace_id == 0 || span_id == 0 {
            return None;
        }
        let state = state.filter(|state| is_state(state)).map(Arc::from);
        Some(Self { trace_id, span_id, parent_id: 0, flags, state })
    }

    /// An operation within this one.
    #[must_use]
    pub fn child(&self) -> Self {
        Self { span_id: new_span(), parent_id: self.span_id, ..self.clone() }
    }

    /// Whether whoever began the trace wants it recorded.
    pub fn is_sampled(&self) -> bool {
        self.flags & SAMPLED != 0
    }

    /// The ids of the trace, of this operation, and of the one that it is a part of, or 0.
    pub fn ids(&self) -> (u128, u64, u64) {
        (self.trace_id, self.span_id, self.parent_id)
    }

    /// The trace's id, as in `traceparent`.
    pub fn trace_id(&self) -> String {
        format!("{:032x}", self.trace_id)
    }

    /// The value of `traceparent`.
    pub fn parent(&self) -> String {
        let mut text = String::with_capacity(PARENT_BYTES);
        text.push_str("00-");
        push_hex(&mut text, self.trace_id, 32);
        text.push('-');
        push_hex(&mut text, self.span_id.into(), 16);
        text.push('-');
        push_hex(&mut text, self.flags.into(), 2);
        text
    }

    /// The value of `tracestate`: data that other systems have added to the trace.
    pub fn state(&self) -> Option<&str> {
        self.state.as_deref()
    }
}

fn new_span() -> u64 {
    rand::random::<u64>().max(1)
}

/// Appends the last `count` hexadecimal digits of a number. Each response has them; formatting takes several times as long.
fn push_hex(text: &mut String, number: u128, count: u32) {
    let digit = |place| char::from_digit((number >> (4 * place)) as u32 & 0xf, 16);
    text.extend((0..count).rev().filter_map(digit));
}

/// Digits in lower case only, as the specification requires.
fn hex(digits: &str) -> Option<u128> {
    let lower = digits.bytes().all(|digit| matches!(digit, b'0'..=b'9' | b'a'..=b'f'));
    if lower { u128::from_str_radix(digits, 16).ok() } else { None }
}

fn is_state(state: &str) -> bool {
    let is_member = |member: &str| {
        let member = member.trim();
        member.is_empty()
            || member.split_once('=').is_some_and(|(key, value)| !key.is_empty() && !value.is_empty())
    };
    !state.trim().is_empty()
        && state.len() <= STATE_BYTES_MAX
        && state.bytes().all(|byte| byte == b' ' || byte.is_ascii_graphic())
        && state.split(',').all(is_member)
}

#[cfg(test)]
mod tests {
    use super::*;

    const PARENT: &str = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

    #[test]
    fn a_valid_parent_is_continued() {
        let context = TraceContext::parse(PARENT, Some("congo=t61rcWkgMzE,rojo=00f067aa0ba902b7")).unwrap();
        assert_eq!(context.parent(), PARENT);
        assert_eq!(context.state(), Some("congo=t61rcWkgMzE,rojo=00f067aa0ba902b7"));
        let child = context.child();
        assert_eq!((child.trace_id(), child.state()), (context.trace_id(), context.state()));
        assert_ne!(child.parent(), context.parent());
        let later = format!("cc{}-what-the-future-brings", &PARENT[2..]);
        assert_eq!(
            TraceContext::parse(&later, None).unwrap().parent(),
            PARENT,
            "fields of later versions are ignored"
        );
    }

    #[test]
    fn an_invalid_parent_is_refused_and_an_invalid_state_omitted() {
        for parent in [
            "",
            "00",
            &PARENT[..54],
            &format!("{PARENT}-00"),
            &PARENT.to_uppercase(),
            &PARENT.replace("00-4", "ff-4"),
            &PARENT.replace("00f067aa0ba902b7", "0000000000000000"),
            &PARENT.replace("4bf92f3577b34da6a3ce929d0e0e4736", &"0".repeat(32)),
            &PARENT.replace("-01", "_01"),
            &PARENT.replace("4bf9", "4bü"),
        ] {
            assert_eq!(TraceContext::parse(parent, None), None, "{parent}");
        }
        for state in ["", "novalue", "a=ü", &format!("a={}", "x".repeat(STATE_BYTES_MAX))] {
            assert_eq!(TraceContext::parse(PARENT, Some(state)).unwrap().state(), None, "{state}");
        }
    }

    #[test]
    fn a_new_trace_has_ids_that_others_accept() {
        let context = TraceContext::start();
        assert_eq!(TraceContext::parse(&context.parent(), None), Some(context));
    }
}
