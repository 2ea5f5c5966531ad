//! The operator's fonts, for characters that no bundled font has. They are read once for the process.

use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use rustybuzz::Face as Shaper;
use rustybuzz::ttf_parser::Permissions;

/// The most bytes of all fonts: they stay in memory.
const BYTES_MAX: u64 = 256 << 20;

static FONTS: OnceLock<(PathBuf, Vec<FolderFont>)> = OnceLock::new();

/// A font of the folder.
pub(super) struct FolderFont {
    /// Letters, digits and hyphens of the file's name.
    pub name: String,
    pub file: &'static [u8],
    pub shaper: Shaper<'static>,
}

/// Why the fonts of a folder cannot be used. The text follows the name of the setting.
#[derive(Debug, thiserror::Error)]
pub enum FontError {
    #[error("cannot be read: {}: {kind}", path.display())]
    Unreadable { path: PathBuf, kind: std::io::ErrorKind },
    #[error("has a file that is not a valid font: {}", .0.display())]
    Invalid(PathBuf),
    #[error("has no .ttf, .otf or .ttc file with outlines that may be embedded")]
    Empty,
    #[error("has more than {} MiB of fonts: keep only those that you need", BYTES_MAX >> 20)]
    TooLarge,
    #[error("cannot change while the process runs")]
    Changed,
}

/// Uses the fonts of a folder in all documents of this process.
///
/// # Errors
/// When the folder has no usable font, or another one is in use.
pub fn use_fonts(folder: &Path) -> Result<(), FontError> {
    if FONTS.get().is_none() {
        let fonts = read(folder)?;
        FONTS.get_or_init(|| (folder.to_owned(), fonts));
    }
    if FONTS.get().is_some_and(|(used, _)| used == folder) { Ok(()) } else { Err(FontError::Changed) }
}

fn read(folder: &Path) -> Result<Vec<FolderFont>, FontError> {
    let unreadable = |path: &Path, error: std::io::Error| FontError::Unreadable {
        path: path.to_owned(),
        kind: error.kind(),
    };
    let is_font = |path: &PathBuf| {
        path.extension()
            .is_some_and(|end| ["ttf", "otf", "ttc"].iter().any(|known| end.eq_ignore_ascii_case(known)))
    };
    let entries = std::fs::read_dir(folder).map_err(|error| unreadable(folder, error))?;
    let mut paths: Vec<PathBuf> = entries.flatten().map(|entry| entry.path()).filter(is_font).collect();
    // The same folder gives the same documents on every machine.
    paths.sort();
    if paths.iter().filter_map(|path| path.metadata().ok()).map(|file| file.len()).sum::<u64>() > BYTES_MAX {
        return Err(FontError::TooLarge);
    }
    let mut fonts = Vec::new();
    for path in paths {
        let file = std::fs::read(&path).map_err(|error| unreadable(&path, error))?;
        let Some(shaper) = Shaper::from_slice(&file, 0) else { return Err(FontError::Invalid(path)) };
        // Colour emoji have no outlines.
        let has_outlines = shaper.tables().glyf.is_some() || shaper.tables().cff.is_some();
        if !has_outlines || shaper.is_italic() || shaper.permissions() == Some(Permissions::Restricted) {
            continue;
        }
        let stem = path.file_stem().unwrap_or_default().to_string_lossy();
        let name =
            stem.chars().filter(|letter| letter.is_ascii_alphanumeric() || *letter == '-').take(60).collect();
        let file: &'static [u8] = file.leak();
        fonts.extend(Shaper::from_slice(file, 0).map(|shaper| FolderFont { name, file, shaper }));
    }
    if fonts.is_empty() { Err(FontError::Empty) } else { Ok(fonts) }
}

/// All fonts, in the order of their files' names.
pub(super) fn fonts() -> &'static [FolderFont] {
    FONTS.get().map_or(&[], |(_, fonts)| fonts)
}

/// The position of the first font with this character and the nearest weight.
pub(super) fn find(character: char, bold: bool) -> Option<usize> {
    let weight = if bold { 700 } else { 400 };
    let having = fonts().iter().enumerate().filter(|(_, font)| font.shaper.glyph_index(character).is_some());
    having.min_by_key(|(_, font)| font.shaper.weight().to_number().abs_diff(weight)).map(|(place, _)| place)
}
