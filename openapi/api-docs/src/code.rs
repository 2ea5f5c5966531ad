//! Code blocks: JSON and shell commands with a little colour, without a script.

use std::fmt::Write;

/// A code block as HTML.
pub(crate) fn block(source: &str, language: &str) -> String {
    let source = source.trim_end();
    let coloured = match language {
        "json" => json(source),
        "sh" | "python" | "typescript" | "rust" | "go" | "java" => with_comments(source, language),
        _ => escape(source),
    };
    format!("<pre><code>{coloured}</code></pre>\n")
}

/// JSON with strings and other values in colours of their own. Names of members are plain.
fn json(source: &str) -> String {
    let mut out = String::with_capacity(source.len() * 2);
    let mut rest = source;
    while let Some(at) =
        rest.find(['"', '-', 't', 'f', 'n', '0', '1', '2', '3', '4', '5', '6', '7', '8', '9'])
    {
        let (before, token) = rest.split_at(at);
        out.push_str(&escape(before));
        let length = if token.starts_with('"') {
            string_length(token)
        } else {
            token.find([',', '\n', ' ', ']', '}']).unwrap_or(token.len())
        };
        let (token, after) = token.split_at(length);
        let class = match token.starts_with('"') {
            true if after.trim_start().starts_with(':') => None,
            true => Some("s"),
            false => Some("n"),
        };
        match class {
            Some(class) => _ = write!(out, "<span class=\"{class}\">{}</span>", escape(token)),
            None => out.push_str(&escape(token)),
        }
        rest = after;
    }
    out.push_str(&escape(rest));
    out
}

/// The length of the string literal at the beginning.
fn string_length(text: &str) -> usize {
    let mut escaped = false;
    for (at, byte) in text.bytes().enumerate().skip(1) {
        match byte {
            _ if escaped => escaped = false,
            b'\\' => escaped = true,
            b'"' => return at + 1,
            _ => {}
        }
    }
    text.len()
}

/// Source code with lighter comments, where a comment is a line of its own.
fn with_comments(source: &str, language: &str) -> String {
    let mark = if ["sh", "python"].contains(&language) { "#" } else { "//" };
    let lines = source.lines().map(|line| match line.trim_start().starts_with(mark) {
        true => format!("<span class=\"c\">{}</span>", escape(line)),
        false => escape(line),
    });
    lines.collect::<Vec<_>>().join("\n")
}

fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn json_values_are_coloured_and_names_are_not() {
        let html = json("{\n  \"a\": \"<\\\"b\",\n  \"t\": [1, true]\n}");
        let expected = "{\n  \"a\": <span class=\"s\">\"&lt;\\\"b\"</span>,\n  \"t\": [<span class=\"n\">1</span>, <span class=\"n\">true</span>]\n}";
        assert_eq!(html, expected);
    }

    #[test]
    fn comments_are_lines_of_their_own() {
        assert_eq!(with_comments("# a\nb # c", "sh"), "<span class=\"c\"># a</span>\nb # c");
    }
}
