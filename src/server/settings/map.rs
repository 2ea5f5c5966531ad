//! `[map]`: tiles beneath the maps of hotels.

use serde::{Deserialize, Serialize};

/// `[map]`: a server of map tiles. Maps are drawn from the hotels' coordinates, and need none; its tiles are shown beneath them.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Map {
    /// The address of a tile, with `{z}`, `{x}` and `{y}`: `https://tiles.example.com/{z}/{x}/{y}.png`.
    pub tiles: Option<String>,
    /// Whose data the tiles show, as the server's terms require it. Shown below each map.
    pub attribution: Option<String>,
    /// The page that the attribution links to.
    pub attribution_url: Option<String>,
}

impl Map {
    /// The server for the pages, if there is one.
    #[cfg(feature = "ui")]
    pub fn tiles(&self) -> Option<ui::MapTiles> {
        let url = self.tiles.clone()?;
        let attribution = self.attribution.clone().unwrap_or_default();
        Some(ui::MapTiles { url, attribution, attribution_url: self.attribution_url.clone() })
    }
}
