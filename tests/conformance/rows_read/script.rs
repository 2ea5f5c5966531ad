//! Reads the TOML files of this folder, and carries out their steps.

use std::collections::{BTreeMap, BTreeSet};

use jiff::ToSpan;
use serde::Deserialize;

use super::pages::Page;
use super::server::Server;
use crate::conformance::scene::{Scene, Step};
use crate::conformance::stage::Stage;

/// See the comments in the files.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Script {
    lasting: Vec<String>,
    pub timers: BTreeSet<String>,
    sequences: BTreeMap<String, Vec<String>>,
    pub differs_twice: BTreeSet<String>,
    pub exports: BTreeMap<String, String>,
    pub whole_house: BTreeMap<String, String>,
    pub steps: BTreeMap<String, Step>,
    parameters: BTreeMap<String, String>,
    defaults: BTreeMap<String, Page>,
    pub pages: BTreeMap<String, Page>,
}

impl Script {
    pub fn read() -> Self {
        let folder = test_support::workspace().join("tests/conformance/rows_read");
        let files = ["history.toml", "operations.toml", "pages.toml"];
        let text = files.map(|name| std::fs::read_to_string(folder.join(name)).unwrap()).concat();
        toml::from_str(&text).unwrap_or_else(|error| panic!("{error}"))
    }

    /// The page with this name with its defaults, and whether it is a POST. `None` for other steps.
    pub fn page(&self, name: &str) -> Option<(Page, bool)> {
        let (method, rest) = name.split_once(' ').filter(|(_, rest)| rest.starts_with('/'))?;
        let (route, mut page) = (rest.split(' ').next()?, self.pages.get(name).cloned().unwrap_or_default());
        for (_, default) in self.defaults.iter().rev().filter(|(start, _)| route.starts_with(*start)) {
            page.after = page.after.or_else(|| default.after.clone());
            page.by = page.by.or_else(|| default.by.clone());
        }
        let segments =
            route.split('/').map(|segment| self.parameters.get(segment).map_or(segment, String::as_str));
        let (path, own) = (segments.collect::<Vec<_>>().join("/"), page.url.unwrap_or_default());
        page.url = Some(if own.is_empty() || own.starts_with('?') { format!("{path}{own}") } else { own });
        Some((page, method == "POST"))
    }

    /// The steps, with sequences and repetitions written out.
    pub fn expanded(&self, steps: &[String]) -> Vec<String> {
        let expand = |step: &String| match (step.split_once(" * "), self.sequences.get(step)) {
            (Some((step, times)), _) => self.expanded(&vec![step.to_owned(); times.parse().unwrap()]),
            (None, Some(sequence)) => self.expanded(sequence),
            (None, None) => vec![step.clone()],
        };
        steps.iter().flat_map(expand).collect()
    }

    /// Carries out one of the [expanded](Self::expanded) steps.
    pub async fn run(&self, scene: &mut Scene<Server>, step: &str) -> Result<(), String> {
        match step.split(' ').collect::<Vec<_>>()[..] {
            ["days", days] => scene.server.pass_days(days.parse().unwrap()).await,
            ["arrive", "in", days] => {
                scene.check_in = Some(scene.server.today() + days.parse::<i64>().unwrap().days());
            }
            [name, "=", text] => {
                let value = scene.text(text).await?;
                scene.values.insert(name.to_owned(), value);
            }
            ["bank"] => scene.server.served.wait_for_bank().await,
            ["authenticator"] => {
                let bytes =
                    data_encoding::BASE32_NOPAD.decode(scene.values["secret"].replace(' ', "").as_bytes());
                let secret = token::TotpSecret::from_bytes(&bytes.unwrap()).unwrap();
                scene.values.insert("digits".to_owned(), secret.code(scene.server.served.now()));
            }
            ["next", "guest"] => {
                let number = scene.values["n"].parse::<u32>().unwrap() + 1;
                scene.values.retain(|name, _| self.lasting.contains(name));
                scene.values.insert("n".to_owned(), number.to_string());
            }
            _ => {
                Box::pin(self.send(scene, step)).await.map_err(|why| format!("{step}: {why}"))?;
                // Ids from the same instant would be in random order.
                scene.server.let_time_pass().await;
            }
        }
        Ok(())
    }

    async fn send(&self, scene: &mut Scene<Server>, step: &str) -> Result<(), String> {
        let Some((page, is_post)) = self.page(step) else { return scene.run(step).await };
        let request = page.request(scene, is_post).await?;
        scene.server.served.take_outcomes().await;
        page.finish(scene, is_post, request.await).await
    }
}
