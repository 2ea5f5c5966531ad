//! Style sheets, scripts and fonts. Palette and type are those of the guests' pages.

use edge::assets::Assets;
use rust_embed::RustEmbed;
use serde::Serialize;

pub(crate) const PREFIX: &str = "/docs/assets";

#[derive(RustEmbed)]
#[folder = "$CARGO_MANIFEST_DIR/assets"]
struct Own;

/// The files of the guests' pages. Of their styles, only those are used that no page has for itself.
#[derive(RustEmbed)]
#[folder = "$CARGO_MANIFEST_DIR/../../actors/ui/assets"]
struct Shared;

const SHARED_STYLES: [&str; 4] = ["css/0-fonts.css", "css/1-tokens.css", "css/2-base.css", "css/3-parts.css"];

/// The URLs of assets that templates use.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct AssetUrls {
    css: String,
    js: String,
    icon: String,
    viewer_css: String,
    viewer_js: String,
}

/// The files, and their URLs.
pub(crate) fn assets() -> (Assets, AssetUrls) {
    let own = |name: &str| Own::get(name).map(|file| file.data).unwrap_or_default();
    let shared = |name: &str| Shared::get(name).map(|file| file.data).unwrap_or_default();
    let sheets = SHARED_STYLES.into_iter().map(shared).chain([own("reference.css")]);
    let mut css: String = sheets.map(|sheet| String::from_utf8_lossy(&sheet).into_owned()).collect();
    let mut assets = Assets::new(PREFIX)
        .file("reference.js", own("reference.js"))
        .file("viewer.css", own("viewer.css"))
        .file("viewer.js", own("viewer.js"))
        .file("icon.svg", shared("icons/icon.svg"));
    for path in Shared::iter().filter(|path| path.ends_with(".woff2")) {
        let name = path.trim_start_matches("fonts/");
        assets = assets.file(name, shared(&path));
        css = css.replace(&format!("\"/assets/{name}\""), &format!("\"{}\"", assets.url(name)));
    }
    let assets = assets.file("reference.css", css.into_bytes());
    let urls = AssetUrls {
        css: assets.url("reference.css"),
        js: assets.url("reference.js"),
        icon: assets.url("icon.svg"),
        viewer_css: assets.url("viewer.css"),
        viewer_js: assets.url("viewer.js"),
    };
    (assets, urls)
}
