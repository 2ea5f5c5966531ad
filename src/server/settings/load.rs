//! Merges the layers of settings, and checks the result.

use std::path::{Path, PathBuf};

use anyhow::{Context, bail};
use figment::Figment;
use figment::providers::{Env, Serialized};

use super::Settings;
use super::check::{Finding, Scope, check, parse};

/// The suffix of variables that name a file with the value.
const FILE_SUFFIX: &str = "_FILE";
const PREFIX: &str = "AUBERGE_";
/// Variables that are not settings.
const OTHERS: [&str; 3] = ["AUBERGE_TOKEN", "AUBERGE_URL", "AUBERGE_LOG"];

/// The defaults, overridden by `file` (if any) and the environment.
///
/// # Errors
/// When the file cannot be read or the settings are invalid. The error names each line.
pub fn load(file: Option<&Path>) -> anyhow::Result<Settings> {
    load_checked(file, Scope::Server)
}

/// Loads the file for its cluster-wide settings only. The secrets of nodes may be missing.
///
/// # Errors
/// As [`load`].
pub fn load_cluster(file: &Path) -> anyhow::Result<Settings> {
    load_checked(Some(file), Scope::Cluster)
}

fn load_checked(file: Option<&Path>, scope: Scope) -> anyhow::Result<Settings> {
    let (text, name) = match file {
        Some(file) => {
            let text = edge::text_file::read(file).with_context(|| format!("reading {}", file.display()))?;
            (text, file.display().to_string())
        }
        None => (String::new(), "settings".to_owned()),
    };
    let (settings, findings) = settings_of(&text, scope);
    match findings.as_slice() {
        [] => Ok(settings),
        [only] => bail!("{name}: {only}"),
        all => {
            let lines: Vec<_> = all.iter().map(|finding| format!("\n  {finding}")).collect();
            bail!("{name}: {} errors:{}", all.len(), lines.concat())
        }
    }
}

/// The settings in the text of a file and in the environment, as far as they can be read, and all errors.
pub fn settings_of(text: &str, scope: Scope) -> (Settings, Vec<Finding>) {
    let (file, mut findings) = parse(text);
    let mut layers = Figment::from(Serialized::defaults(Settings::default()));
    // Tables without wrong values, so that this layer is readable.
    layers = layers.merge(Serialized::defaults(file));
    let mut unreadable = |name: &str, why: String| {
        findings.push(Finding { line: None, text: format!("{name}: {why}") });
    };
    for variable in variables().iter().map(|(key, _)| key.to_string()) {
        let name = variable.clone();
        let layer = variables().filter(move |key| key == name.as_str());
        merge(&mut layers, layer).unwrap_or_else(|why| unreadable(&variable_name(&variable), why));
    }
    for (name, key, path) in secrets_in_files() {
        let value =
            edge::text_file::read(&path).map_err(|error| format!("cannot read {}: {error}", path.display()));
        let merged = value.and_then(|value| merge(&mut layers, (key, value.trim_end().to_owned())));
        merged.unwrap_or_else(|why| unreadable(&name, why));
    }
    let mut settings: Settings = layers.extract().unwrap_or_default();
    settings.http.listen_for_domain();
    findings.extend(check(&settings, text, scope));
    findings.sort_by_key(|finding| finding.line.unwrap_or(usize::MAX));
    (settings, findings)
}

/// `AUBERGE_MAIL__HOST` is `mail.host`.
fn variables() -> Env {
    Env::prefixed(PREFIX)
        .filter(|key| {
            let name = format!("{PREFIX}{}", key.as_str().to_ascii_uppercase());
            !name.ends_with(FILE_SUFFIX) && !OTHERS.contains(&name.as_str()) && name.contains("__")
        })
        .split("__")
}

fn variable_name(key: &str) -> String {
    format!("{PREFIX}{}", key.replace('.', "__").to_ascii_uppercase())
}

/// Adds a layer, unless the settings cannot be read with it. The error does not name the layer.
fn merge(layers: &mut Figment, layer: impl figment::Provider) -> Result<(), String> {
    let merged = layers.clone().merge(layer);
    merged.extract::<Settings>().map_err(|error| error.kind.to_string())?;
    *layers = merged;
    Ok(())
}

/// The variables that name files: their names, the settings and the files.
fn secrets_in_files() -> Vec<(String, String, PathBuf)> {
    let named = |(name, path): (String, String)| {
        let key =
            name.strip_prefix(PREFIX)?.strip_suffix(FILE_SUFFIX)?.to_ascii_lowercase().replace("__", ".");
        Some((name, key, PathBuf::from(path)))
    };
    std::env::vars().filter_map(named).collect()
}
