//! All pages and their content.

use edge::ProblemType;
use render::{RenderError, Renderer};
use rust_embed::RustEmbed;
use serde::Serialize;
use serde_json::Value;

use crate::assets::AssetUrls;
use crate::guides::{Guide, guides};
use crate::markdown::Text;
use crate::model::{Api, Operation, Resource};
use crate::plain;
use crate::problems::{self, Answered, Problem};
use crate::search::{Entry, Index};

#[derive(RustEmbed)]
#[folder = "$CARGO_MANIFEST_DIR/templates"]
struct Templates;

/// The templates of the pages.
///
/// # Errors
/// When one of them does not compile.
pub(crate) fn renderer(assets: &AssetUrls) -> Result<Renderer, RenderError> {
    let source =
        |name: &str| Templates::get(name).map(|file| String::from_utf8_lossy(&file.data).into_owned());
    let sources = Templates::iter().filter_map(|name| Some((name.to_string(), source(&name)?)));
    Ok(Renderer::embedded(sources)?.with_global("assets", assets))
}

/// The content of all pages.
pub(crate) struct Site {
    pub api: Api,
    pub guides: Vec<Guide>,
    pub problems: Vec<Problem>,
    index: Index,
}

/// A page.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Page<'a> {
    Home,
    Guide(&'a Guide),
    Resource(&'a Resource),
    Schemas,
    Problems,
    Problem(&'a Problem),
}

/// A section of the navigation.
#[derive(Debug, Serialize)]
struct Section<'a> {
    title: &'a str,
    links: Vec<Link<'a>>,
}

#[derive(Debug, Serialize)]
struct Link<'a> {
    title: &'a str,
    url: String,
    here: bool,
    /// The operations of the page that is shown: anchor and title.
    parts: Vec<(&'a str, &'a str)>,
}

/// The data of a template.
#[derive(Serialize)]
struct Data<'a, T> {
    title: &'a str,
    summary: &'a str,
    /// The address of the page as Markdown.
    markdown_url: Option<String>,
    navigation: Vec<Section<'a>>,
    query: &'a str,
    /// The version of the API.
    version: &'a str,
    content: T,
}

/// The content of the first page.
#[derive(Serialize)]
struct Home<'a> {
    url: &'a str,
    description: &'a Text,
    /// Address, title and summary of each page.
    guides: Vec<(String, &'a str, &'a str)>,
    resources: Vec<(String, &'a str, &'a str)>,
}

impl Site {
    /// The content for a combined OpenAPI document and the problem types of the server. The second value has what is missing or
    /// wrong in the texts of problem types.
    pub fn of(document: &Value, kinds: &[&'static ProblemType]) -> (Self, Vec<String>) {
        let api = Api::of(document);
        let guides = guides(&api.url);
        let (problems, complaints) = problems::explain(kinds, &api);
        let index = Index::of(&api, &guides, &problems);
        (Self { api, guides, problems, index }, complaints)
    }

    /// All pages, in the order of the navigation.
    pub fn pages(&self) -> impl Iterator<Item = Page<'_>> {
        let guides = self.guides.iter().map(Page::Guide);
        let resources = self.api.resources.iter().map(Page::Resource);
        let problems = self.problems.iter().map(Page::Problem);
        let others = [Page::Schemas, Page::Problems];
        [Page::Home].into_iter().chain(guides).chain(resources).chain(others).chain(problems)
    }

    /// The page at a path.
    pub fn page(&self, path: &str) -> Option<Page<'_>> {
        self.pages().find(|page| page.path() == path)
    }

    /// The problem types that an operation answers.
    pub fn answered(&self, operation: &Operation) -> Answered<'_> {
        problems::answered(&self.problems, operation)
    }

    /// A page as HTML.
    ///
    /// # Errors
    /// When its template fails.
    pub fn html(&self, renderer: &Renderer, page: Page<'_>) -> Result<String, RenderError> {
        match page {
            Page::Home => {
                let guides = self.guides.iter();
                let home = Home {
                    url: &self.api.url,
                    description: &self.api.description,
                    guides: guides.map(|guide| (guide.path(), &*guide.title, &*guide.summary.html)).collect(),
                    resources: self
                        .api
                        .resources
                        .iter()
                        .map(|of| (of.path(), &*of.name, &*of.summary))
                        .collect(),
                };
                self.render(renderer, "home.html", page, home)
            }
            Page::Guide(guide) => self.render(renderer, "guide.html", page, &guide.html),
            Page::Resource(resource) => {
                let operations = resource.operations.iter();
                let operations: Vec<_> = operations.map(|one| (one, self.answered(one))).collect();
                self.render(renderer, "resource.html", page, operations)
            }
            Page::Schemas => self.render(renderer, "schemas.html", page, &self.api.schemas),
            Page::Problems => self.render(renderer, "problems.html", page, &self.problems),
            Page::Problem(problem) => {
                let operations =
                    self.api.operations().filter(|(_, one)| problem.operations.contains(&one.id));
                let operations: Vec<_> = operations
                    .map(|(resource, operation)| {
                        (format!("{}#{}", resource.path(), operation.id), &operation.summary)
                    })
                    .collect();
                self.render(renderer, "problem.html", page, (problem, operations))
            }
        }
    }

    /// A page as Markdown.
    pub fn markdown(&self, page: Page<'_>) -> String {
        plain::page(self, page)
    }

    /// The entries that contain all words of a query, best first.
    pub fn found(&self, query: &str) -> Vec<&Entry> {
        self.index.find(query)
    }

    /// The page with the results of a search.
    ///
    /// # Errors
    /// When its template fails.
    pub fn search(&self, renderer: &Renderer, query: &str) -> Result<String, RenderError> {
        let data = Data {
            title: "Search",
            summary: "",
            markdown_url: None,
            navigation: self.navigation(None),
            query,
            version: &self.api.version,
            content: self.found(query),
        };
        renderer.render("search.html", &data)
    }

    fn render<T: Serialize>(
        &self,
        renderer: &Renderer,
        template: &str,
        page: Page<'_>,
        content: T,
    ) -> Result<String, RenderError> {
        let data = Data {
            title: page.title(),
            summary: page.summary(),
            markdown_url: Some(page.markdown_path()),
            navigation: self.navigation(Some(page)),
            query: "",
            version: &self.api.version,
            content,
        };
        renderer.render(template, &data)
    }

    fn navigation(&self, here: Option<Page<'_>>) -> Vec<Section<'_>> {
        let here = here.map(|page| page.path()).unwrap_or_default();
        let link = |page: Page<'_>, title| {
            let url = page.path();
            Link { title, here: url == here, url, parts: Vec::new() }
        };
        let guides = self.guides.iter().map(|guide| link(Page::Guide(guide), guide.title.as_str())).collect();
        let mut sections = vec![Section { title: "Guides", links: guides }];
        for resource in &self.api.resources {
            let mut entry = link(Page::Resource(resource), resource.name.as_str());
            if entry.here {
                let parts = resource.operations.iter();
                entry.parts =
                    parts.map(|operation| (operation.id.as_str(), operation.summary.as_str())).collect();
            }
            match sections.iter_mut().find(|section| section.title == resource.group) {
                Some(section) => section.links.push(entry),
                None => sections.push(Section { title: resource.group, links: vec![entry] }),
            }
        }
        let links = vec![link(Page::Problems, "Problem types"), link(Page::Schemas, "Schemas")];
        sections.push(Section { title: "Lists", links });
        sections
    }
}

impl Page<'_> {
    /// Its path, without a slash at its end.
    pub fn path(&self) -> String {
        match self {
            Self::Home => "/docs".to_owned(),
            Self::Guide(guide) => guide.path(),
            Self::Resource(resource) => resource.path(),
            Self::Schemas => "/docs/schemas".to_owned(),
            Self::Problems => "/docs/problems".to_owned(),
            Self::Problem(problem) => format!("/docs/problems/{}", problem.slug),
        }
    }

    /// The path of its Markdown.
    pub fn markdown_path(&self) -> String {
        format!("{}.md", self.path())
    }

    pub fn title(&self) -> &str {
        match self {
            Self::Home => "API reference",
            Self::Guide(guide) => &guide.title,
            Self::Resource(resource) => &resource.name,
            Self::Schemas => "Schemas",
            Self::Problems => "Problem types",
            Self::Problem(problem) => problem.title,
        }
    }

    /// One sentence about it, for lists of links and search engines.
    pub fn summary(&self) -> &str {
        match self {
            Self::Home => "Guides and the reference of the API.",
            Self::Guide(guide) => &guide.summary.markdown,
            Self::Resource(resource) => &resource.summary,
            Self::Schemas => "The members of all requests and responses.",
            Self::Problems => "What each error means, and what to do.",
            Self::Problem(problem) => &problem.means.markdown,
        }
    }
}
