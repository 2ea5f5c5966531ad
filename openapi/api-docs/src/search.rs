//! Search over operations, guides, schemas and problem types.

use serde::Serialize;

use crate::guides::Guide;
use crate::model::Api;
use crate::problems::Problem;

const RESULTS_MAX: usize = 30;
/// The length to which a query is read.
const QUERY_CHARS_MAX: usize = 100;

/// Something that can be found.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(crate) struct Entry {
    pub title: String,
    pub detail: String,
    pub kind: &'static str,
    pub url: String,
    /// The searchable text other than the title, in lower case.
    #[serde(skip)]
    text: String,
}

/// Everything that can be found.
#[derive(Debug)]
pub(crate) struct Index(Vec<Entry>);

impl Index {
    pub fn of(api: &Api, guides: &[Guide], problems: &[Problem]) -> Self {
        let operations = api.operations().map(|(resource, operation)| {
            let detail = format!("{} {}", operation.method, operation.path);
            let url = format!("{}#{}", resource.path(), operation.id);
            let text = format!("{} {detail} {}", operation.id, operation.description.markdown);
            entry(&operation.summary, detail, "Operation", url, &text)
        });
        let guides = guides.iter().flat_map(|guide| {
            let sections = guide.headings.iter().map(|heading| {
                let url = format!("{}#{}", guide.path(), heading.anchor);
                entry(&heading.title, guide.title.clone(), "Guide", url, "")
            });
            let sections: Vec<_> = sections.collect();
            [entry(&guide.title, guide.summary.markdown.clone(), "Guide", guide.path(), &guide.markdown)]
                .into_iter()
                .chain(sections)
        });
        let problems = problems.iter().map(|problem| {
            let detail = format!("{} {}", problem.status, problem.title);
            let url = format!("/docs/problems/{}", problem.slug);
            entry(problem.slug, detail, "Problem", url, &problem.means.markdown)
        });
        let schemas = api.schemas.iter().map(|schema| {
            let url = format!("/docs/schemas#{}", schema.name);
            let detail = schema.description.markdown.lines().next().unwrap_or_default().to_owned();
            let members: Vec<&str> = schema.members.iter().map(|member| member.name.as_str()).collect();
            entry(&schema.name, detail, "Schema", url, &members.join(" "))
        });
        Self(operations.chain(guides).chain(problems).chain(schemas).collect())
    }

    /// The entries that contain all words of a query, best first.
    pub fn find(&self, query: &str) -> Vec<&Entry> {
        let query: String = query.chars().take(QUERY_CHARS_MAX).collect::<String>().to_lowercase();
        let words: Vec<&str> = query.split_whitespace().collect();
        if words.is_empty() {
            return Vec::new();
        }
        let mut found: Vec<_> =
            self.0.iter().filter_map(|entry| Some((entry.distance(&words)?, entry))).collect();
        found.sort_by_key(|(distance, _)| *distance);
        found.into_iter().map(|(_, entry)| entry).take(RESULTS_MAX).collect()
    }
}

impl Entry {
    /// How far the entry is from the query; none if it lacks one of the words.
    fn distance(&self, words: &[&str]) -> Option<usize> {
        let title = self.title.to_lowercase();
        let detail = self.detail.to_lowercase();
        let of_word = |word: &&str| {
            let places = [
                (0, title == **word),
                (1, title.split([' ', '-']).any(|part| part.starts_with(word))),
                (2, title.contains(word)),
                (4, detail.contains(word)),
                (8, self.text.contains(word)),
            ];
            places.into_iter().find_map(|(distance, is_there)| is_there.then_some(distance))
        };
        let distance: usize = words.iter().map(of_word).sum::<Option<_>>()?;
        // Who searches for a word wants to do something with it rather than to see its members.
        Some(distance + usize::from(self.kind == "Schema"))
    }
}

fn entry(title: &str, detail: String, kind: &'static str, url: String, text: &str) -> Entry {
    Entry { title: title.to_owned(), detail, kind, url, text: text.to_lowercase() }
}
