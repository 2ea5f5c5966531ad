//! The pages as Markdown, and `/llms.txt`, for machine readers.

use std::fmt::Write;

use crate::problems::Problem;
use crate::site::{Page, Site};

/// A page as Markdown.
pub(crate) fn page(site: &Site, page: Page<'_>) -> String {
    let mut out = String::new();
    match page {
        Page::Guide(guide) => return linked(&guide.markdown),
        Page::Home => {
            _ = writeln!(out, "# Auberge API\n\n{}\n", site.description.markdown);
            index(site, &mut out, "");
        }
        Page::Problems => {
            out.push_str("# Problem types\n\n");
            for problem in &site.problems {
                let path = Page::Problem(problem).markdown_path();
                _ = writeln!(out, "- {} [{}]({path}): {}", problem.status, problem.slug, problem.title);
            }
        }
        Page::Problem(one) => problem(one, &mut out),
    }
    out
}

/// A guide whose links lead to the Markdown of other pages. The reference has none.
fn linked(markdown: &str) -> String {
    const LINK: &str = "](/docs";
    let mut parts = markdown.split(LINK);
    let mut out = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (path, rest) = part.split_at(part.find([')', '#']).unwrap_or(0));
        let extension = if path == "/api" { "" } else { ".md" };
        out.extend([LINK, path, extension, rest]);
    }
    out
}

/// The list of pages in the form of <https://llmstxt.org>.
pub(crate) fn llms_txt(site: &Site) -> String {
    let mut out = "# Auberge API\n\n> The REST API of a hotel-booking platform: search, offers, reservations, payments, \
                   events, and the administration of hotels.\n\n"
        .to_owned();
    _ = writeln!(
        out,
        "The server is at {0}. Access tokens come from `{0}/oauth/token`. Amounts are integers in minor units. Errors are \
         `application/problem+json`; the `type` of each has a page that says what to do.\n",
        site.url
    );
    index(site, &mut out, &site.url);
    out
}

/// Links to the Markdown of all pages and to the OpenAPI document, below `url`.
fn index(site: &Site, out: &mut String, url: &str) {
    let mut list = |title: &str, pages: Vec<Page<'_>>| {
        _ = writeln!(out, "## {title}\n");
        for page in pages {
            _ = writeln!(out, "- [{}]({url}{}): {}", page.title(), page.markdown_path(), page.summary());
        }
        out.push('\n');
    };
    list("Guides", site.guides.iter().map(Page::Guide).collect());
    list("Errors", vec![Page::Problems]);
    _ = writeln!(out, "## Operations\n");
    _ = writeln!(out, "- [OpenAPI document]({url}/openapi.json): All operations and schemas.");
}

fn problem(problem: &Problem, out: &mut String) {
    _ = writeln!(
        out,
        "# {}\n\n`/problems/{}`, HTTP status {}\n",
        problem.title, problem.slug, problem.status
    );
    _ = writeln!(out, "{}\n\n## What to do\n\n{}\n", problem.means.markdown, problem.advice.markdown);
    _ = writeln!(out, "## Operations\n");
    if let Some(every) = &problem.every {
        _ = writeln!(out, "{}\n", every.markdown);
    }
    for operation in &problem.operations {
        _ = writeln!(out, "- {}: `{}` (`{}`)", operation.summary, operation.request, operation.id);
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn links_of_guides_lead_to_markdown() {
        let text = "See [a](/docs/guides/a), [b](/docs/guides/b#c) and [c](https://c.example/docs).";
        let linked = "See [a](/docs/guides/a.md), [b](/docs/guides/b.md#c) and [c](https://c.example/docs).";
        assert_eq!(super::linked(text), linked);
        assert_eq!(super::linked("[d](/docs/api#tag/d)"), "[d](/docs/api#tag/d)");
    }
}
