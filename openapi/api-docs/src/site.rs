//! All pages and their content.

use edge::ProblemType;
use render::{RenderError, Renderer};
use rust_embed::RustEmbed;
use serde::Serialize;
use serde_json::Value;

use crate::assets::AssetUrls;
use crate::guides::{Guide, guides};
use crate::markdown::Text;
use crate::operations::{operations, text};
use crate::problems::{self, Problem};
use crate::{plain, viewer};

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
    /// The server's URL, without a slash at its end.
    pub url: String,
    /// The version of the API.
    version: String,
    pub description: Text,
    pub guides: Vec<Guide>,
    pub problems: Vec<Problem>,
}

/// A page that is available as HTML and as Markdown.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Page<'a> {
    Home,
    Guide(&'a Guide),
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
}

/// The data of a template.
#[derive(Serialize)]
struct Data<'a, T> {
    title: &'a str,
    summary: &'a str,
    /// The address of the page as Markdown.
    markdown_url: String,
    navigation: Vec<Section<'a>>,
    /// The version of the API.
    version: &'a str,
    content: T,
}

/// The content of the first page.
#[derive(Serialize)]
struct Home<'a> {
    url: &'a str,
    description: &'a Text,
    /// Address, title and summary of each guide.
    guides: Vec<(String, &'a str, &'a str)>,
}

impl Site {
    /// The content for a combined OpenAPI document and the problem types of the server. The second value has what is missing or
    /// wrong in the texts of problem types.
    pub fn new(document: &Value, kinds: &[&'static ProblemType]) -> (Self, Vec<String>) {
        let url = text(&document["servers"][0]["url"]).trim_end_matches('/').to_owned();
        let version = text(&document["info"]["version"]).to_owned();
        let description = Text::new(text(&document["info"]["description"]));
        let guides = guides(&url);
        let (problems, complaints) = problems::explain(kinds, &operations(document));
        (Self { url, version, description, guides, problems }, complaints)
    }

    /// All pages.
    pub fn pages(&self) -> impl Iterator<Item = Page<'_>> {
        let guides = self.guides.iter().map(Page::Guide);
        let problems = self.problems.iter().map(Page::Problem);
        [Page::Home].into_iter().chain(guides).chain([Page::Problems]).chain(problems)
    }

    /// The page at a path.
    pub fn page(&self, path: &str) -> Option<Page<'_>> {
        self.pages().find(|page| page.path() == path)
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
                    url: &self.url,
                    description: &self.description,
                    guides: guides.map(|guide| (guide.path(), &*guide.title, &*guide.summary.html)).collect(),
                };
                self.render(renderer, "home.html", page, home)
            }
            Page::Guide(guide) => self.render(renderer, "guide.html", page, &guide.html),
            Page::Problems => self.render(renderer, "problems.html", page, &self.problems),
            Page::Problem(problem) => self.render(renderer, "problem.html", page, problem),
        }
    }

    /// A page as Markdown.
    pub fn markdown(&self, page: Page<'_>) -> String {
        plain::page(self, page)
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
            markdown_url: page.markdown_path(),
            navigation: self.navigation(page),
            version: &self.version,
            content,
        };
        renderer.render(template, &data)
    }

    fn navigation(&self, here: Page<'_>) -> Vec<Section<'_>> {
        let here = here.path();
        let link = |title, url: String| Link { title, here: url == here, url };
        let reference = vec![
            link("Operations and schemas", viewer::PAGE.to_owned()),
            link("Problem types", Page::Problems.path()),
        ];
        let guides = self.guides.iter().map(|guide| link(guide.title.as_str(), guide.path())).collect();
        vec![Section { title: "Reference", links: reference }, Section { title: "Guides", links: guides }]
    }
}

impl Page<'_> {
    /// Its path, without a slash at its end.
    pub fn path(&self) -> String {
        match self {
            Self::Home => "/docs".to_owned(),
            Self::Guide(guide) => guide.path(),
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
            Self::Home => "API documentation",
            Self::Guide(guide) => &guide.title,
            Self::Problems => "Problem types",
            Self::Problem(problem) => problem.title,
        }
    }

    /// One sentence about it, for lists of links and search engines.
    pub fn summary(&self) -> &str {
        match self {
            Self::Home => "Guides and the reference of the API.",
            Self::Guide(guide) => &guide.summary.markdown,
            Self::Problems => "What each error means, and what to do.",
            Self::Problem(problem) => &problem.means.markdown,
        }
    }
}
