//! Style sheet, script, fonts and icon. They are embedded in the binary, and their URLs change with their content.

use std::collections::BTreeMap;

use edge::assets::Assets;
use rust_embed::RustEmbed;
use serde::Serialize;

#[derive(RustEmbed)]
#[folder = "$CARGO_MANIFEST_DIR/assets"]
struct Files;

#[derive(RustEmbed)]
#[folder = "$CARGO_MANIFEST_DIR/templates"]
struct Templates;

#[derive(RustEmbed)]
#[folder = "$CARGO_MANIFEST_DIR/locales"]
struct Locales;

/// The assets that templates use, mostly as URLs.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct AssetUrls {
    css: String,
    /// The content of `css`, for the first page of a visit.
    styles: String,
    js: String,
    htmx: String,
    operate_css: String,
    operate_js: String,
    desk_css: String,
    desk_js: String,
    icon: String,
    skyline_day: &'static str,
    skyline_night: &'static str,
}

/// The directory that is served under `/assets`, and its URLs.
pub(crate) fn assets() -> (Assets, AssetUrls) {
    let mut assets = Assets::new("/assets");
    let mut sheets = Vec::new();
    // The operator console and the front desk have a style sheet and a script of their own.
    let mut bundles = BTreeMap::<String, Vec<u8>>::new();
    // Embedded files are sorted by name, but files read from disk in development are not.
    let mut names: Vec<_> = Files::iter().collect();
    names.sort();
    for name in &names {
        let Some(file) = Files::get(name) else { continue };
        match name.split_once('/') {
            Some(("css", _)) => sheets.push(String::from_utf8_lossy(&file.data).into_owned()),
            Some((application @ ("operate" | "desk"), base)) => {
                let extension = if base.ends_with(".css") { "css" } else { "js" };
                let bundle = bundles.entry(format!("{application}.{extension}")).or_default();
                bundle.extend_from_slice(&file.data);
            }
            Some(("js", "htmx.min.js")) => {
                // The variables of a module are not global.
                assets = assets.file("htmx.min.js", [&file.data[..], &b";window.htmx=htmx;"[..]].concat());
            }
            Some((_, base)) if !base.ends_with(".txt") => assets = assets.file(base, file.data),
            Some(_) | None => {}
        }
    }
    // Replaces plain font URLs by URLs that contain a hash of the content.
    let mut css = sheets.concat();
    for name in names.iter().filter_map(|name| name.strip_prefix("fonts/")) {
        css = css.replace(&format!("\"/assets/{name}\""), &format!("\"{}\"", assets.url(name)));
    }
    bundles.insert("auberge.css".to_owned(), css.clone().into_bytes());
    assets = bundles.into_iter().fold(assets, |assets, (name, bytes)| assets.file(&name, bytes));
    // A browser loads all files of a page's head at once, and they share the line. At 50 kB/s, scripts of 24 kB would delay a
    // style sheet of 13 kB, and so the first paint, by half a second. A page therefore names a module of one line, which imports
    // the script. That takes one more round trip, in which the style sheet and the first picture arrive. The scripts still run in
    // the order of the page and before `DOMContentLoaded`. The console's script is its content, and is loaded at once.
    for name in ["auberge.js", "htmx.min.js", "desk.js"] {
        let import = format!("import \"{}\";\n", assets.url(name));
        assets = assets.file(&format!("load-{name}"), import.into_bytes());
    }
    let urls = AssetUrls {
        css: assets.url("auberge.css"),
        styles: css,
        js: assets.url("load-auberge.js"),
        htmx: assets.url("load-htmx.min.js"),
        operate_css: assets.url("operate.css"),
        operate_js: assets.url("operate.js"),
        desk_css: assets.url("desk.css"),
        desk_js: assets.url("load-desk.js"),
        icon: assets.url("icon.svg"),
        skyline_day: "/pictures/skyline.svg?hour=10",
        skyline_night: "/pictures/skyline.svg?hour=21",
    };
    (assets, urls)
}

/// All templates, as pairs of name and source.
pub(crate) fn templates() -> Vec<(String, String)> {
    sources::<Templates>()
}

/// All files with messages, as pairs of path and source: `de/home.ftl`.
pub(crate) fn locales() -> Vec<(String, String)> {
    sources::<Locales>()
}

fn sources<Folder: RustEmbed>() -> Vec<(String, String)> {
    let source = |name: &str| Folder::get(name).map(|file| String::from_utf8_lossy(&file.data).into_owned());
    Folder::iter().filter_map(|name| Some((name.to_string(), source(&name)?))).collect()
}
