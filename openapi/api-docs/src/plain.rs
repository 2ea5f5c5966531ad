//! The pages as Markdown, and `/llms.txt`, for machine readers.

use std::fmt::Write;

use crate::model::{Api, Member, Operation, SchemaPage, Type};
use crate::problems::Problem;
use crate::site::{Page, Site};

/// A page as Markdown.
pub(crate) fn page(site: &Site, page: Page<'_>) -> String {
    let mut out = String::new();
    match page {
        Page::Guide(guide) => return linked(&guide.markdown),
        Page::Home => {
            _ = writeln!(out, "# Auberge API\n\n{}\n", site.api.description.markdown);
            index(site, &mut out, "");
        }
        Page::Resource(resource) => {
            _ = writeln!(out, "# {}\n\n{}.\n", resource.name, resource.summary.trim_end_matches('.'));
            resource.operations.iter().for_each(|one| operation(site, one, &mut out));
        }
        Page::Schemas => {
            out.push_str("# Schemas\n\n");
            site.api.schemas.iter().for_each(|one| schema(one, &mut out));
        }
        Page::Problems => {
            out.push_str("# Problem types\n\n");
            for problem in &site.problems {
                let path = Page::Problem(problem).markdown_path();
                _ = writeln!(out, "- {} [{}]({path}): {}", problem.status, problem.slug, problem.title);
            }
        }
        Page::Problem(one) => problem(&site.api, one, &mut out),
    }
    out
}

/// A guide whose links lead to the Markdown of other pages.
fn linked(markdown: &str) -> String {
    const LINK: &str = "](/docs";
    let mut parts = markdown.split(LINK);
    let mut out = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (path, rest) = part.split_at(part.find([')', '#']).unwrap_or(0));
        out.extend([LINK, path, ".md", rest]);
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
        site.api.url
    );
    index(site, &mut out, &site.api.url);
    out
}

/// Links to the Markdown of all pages, below `url`.
fn index(site: &Site, out: &mut String, url: &str) {
    let mut list = |title: &str, pages: Vec<Page<'_>>| {
        _ = writeln!(out, "## {title}\n");
        for page in pages {
            _ = writeln!(out, "- [{}]({url}{}): {}", page.title(), page.markdown_path(), page.summary());
        }
        out.push('\n');
    };
    list("Guides", site.guides.iter().map(Page::Guide).collect());
    list("Operations", site.api.resources.iter().map(Page::Resource).collect());
    list("Optional", vec![Page::Problems, Page::Schemas]);
    _ = writeln!(
        out,
        "- [OpenAPI document]({url}/openapi.json): All operations and schemas, for generators."
    );
}

fn operation(site: &Site, operation: &Operation, out: &mut String) {
    _ = writeln!(
        out,
        "## {}\n\n`{} {}` (`{}`)\n",
        operation.summary, operation.method, operation.path, operation.id
    );
    if operation.deprecated {
        out.push_str("Deprecated.\n\n");
    }
    if !operation.description.is_empty() {
        _ = writeln!(out, "{}\n", operation.description.markdown);
    }
    _ = writeln!(out, "{}\n", operation.access.words.markdown);
    for group in &operation.parameters {
        _ = writeln!(out, "{}:\n", group.place);
        members(&group.members, 0, out);
        out.push('\n');
    }
    if let Some(body) = &operation.body {
        _ = writeln!(out, "Body, `{}`:\n", body.media_type);
        members(&body.members, 0, out);
        out.push('\n');
    }
    _ = writeln!(out, "```sh\n{}\n```\n", operation.request.text);
    for response in &operation.responses {
        let ty = response.ty.as_ref().and_then(|ty| ty.schema.as_ref());
        let media_type = response.media_type.as_ref().map(|name| format!(", `{name}`")).unwrap_or_default();
        let schema = ty.map(|name| format!(", [{name}](/docs/schemas.md)")).unwrap_or_default();
        _ = writeln!(out, "Response {}{media_type}{schema}\n", response.status);
    }
    if let Some(example) = &operation.example {
        _ = writeln!(out, "```{}\n{}\n```\n", example.language, example.text);
    }
    let answered = site.answered(operation);
    let problems: Vec<String> = answered
        .own
        .iter()
        .chain(&answered.common)
        .map(|problem| {
            format!("{} [{}]({})", problem.status, problem.slug, Page::Problem(problem).markdown_path())
        })
        .collect();
    if !problems.is_empty() {
        _ = writeln!(out, "Problems: {}\n", problems.join(", "));
    }
}

fn members(members: &[Member], depth: usize, out: &mut String) {
    for member in members {
        let indent = "  ".repeat(depth);
        let description = member.description.markdown.replace('\n', " ");
        let ty = ty(&member.ty, member.required);
        _ = writeln!(out, "{indent}- `{}` ({ty}): {description}", member.name);
        self::members(&member.members, depth + 1, out);
    }
}

/// A type with its constraints.
fn ty(ty: &Type, required: bool) -> String {
    let mut words = vec![ty.name.clone()];
    words.extend(required.then(|| "required".to_owned()));
    words.extend(ty.nullable.then(|| "or null".to_owned()));
    words.extend((!ty.values.is_empty()).then(|| format!("one of {}", ty.values.join(", "))));
    words.extend(ty.bounds.iter().cloned());
    words.extend(ty.default.as_ref().map(|default| format!("default {default}")));
    words.join(", ")
}

fn schema(schema: &SchemaPage, out: &mut String) {
    _ = writeln!(out, "## {}\n\n{}\n", schema.name, schema.description.markdown);
    if schema.members.is_empty() {
        _ = writeln!(out, "{}", ty(&schema.ty, false));
    }
    members(&schema.members, 0, out);
    out.push('\n');
}

fn problem(api: &Api, problem: &Problem, out: &mut String) {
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
    for (resource, operation) in api.operations().filter(|(_, one)| problem.operations.contains(&one.id)) {
        let path = Page::Resource(resource).markdown_path();
        _ = writeln!(out, "- [{}]({path}): `{} {}`", operation.summary, operation.method, operation.path);
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn links_of_guides_lead_to_markdown() {
        let text = "See [a](/docs/guides/a), [b](/docs/schemas#B) and [c](https://c.example/docs).";
        let linked = "See [a](/docs/guides/a.md), [b](/docs/schemas.md#B) and [c](https://c.example/docs).";
        assert_eq!(super::linked(text), linked);
    }
}
