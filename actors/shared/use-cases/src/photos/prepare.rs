//! Prepares uploaded photos: reads the file, turns it upright, converts it to sRGB, and writes it as JPEG in a few widths. Camera
//! metadata, such as the place where a photo was taken, is not written.

use contracts::search::{PHOTO_PREVIEW_WIDTH, PHOTO_WIDTHS, Photo, PhotoFile, PhotoSubject};
use domain::{HotelId, PhotoId};
use group::work::Deadline;
use image::codecs::jpeg::JpegEncoder;
use image::imageops::{self, FilterType};
use image::{DynamicImage, ImageDecoder as _, ImageFormat, ImageReader, Limits, RgbImage, Rgba, RgbaImage};
use input::Code;
use moxcms::{ColorProfile, DataColorSpace, Layout, TransformOptions};

/// The largest file, in bytes.
pub const FILE_BYTES_MAX: usize = 25 << 20;
/// The smallest width and height, in pixels.
const SIDE_MIN: u32 = 480;
/// The most pixels: those of a phone with "200 megapixels", which has a few more.
const PIXELS_MAX: u64 = 210_000_000;
/// The most memory for reading a PNG or WebP file.
const MEMORY_BYTES_MAX: u64 = 200 << 20;
/// Larger photos are reduced to this shorter side at once, in pixels: each later step copies them.
const SIDE_MAX: u32 = 2000;
/// A photo is at most this many times as high as wide, or as wide as high.
const RATIO_MAX: u32 = 3;
/// A logo is reduced to fit this width and height, in pixels: three times its size on a page.
const LOGO_SIZE: (u32, u32) = (480, 144);
/// The smallest width and height of a logo, in pixels.
const LOGO_SIDE_MIN: u32 = 32;
/// Sharp edges need more than photos do.
const LOGO_QUALITY: u8 = 92;
/// The qualities that are tried until a file is small enough.
const QUALITIES: [u8; 6] = [82, 74, 64, 52, 38, 22];
/// The most bytes of a file, by the position of its width. With a preview, they make [`contracts::search::PHOTO_BYTES_MAX`].
const FILE_BYTES: [usize; 3] = [45_000, 135_000, 310_000];
/// The most bytes of a preview: a fifth of a second at 400 kbit/s.
const PREVIEW_BYTES_MAX: usize = 10_000;
const PREVIEW_QUALITIES: [u8; 5] = [40, 28, 20, 12, 4];

/// Why a file cannot be a photo.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PhotoError {
    FileTooLarge,
    Format,
    Damaged,
    TooSmall,
    LogoTooSmall,
    TooManyPixels,
    Ratio,
    TooManyDetails,
}

impl PhotoError {
    /// Its words follow the name of the file.
    pub fn code(self) -> Code {
        match self {
            Self::FileTooLarge => Code::new("photo-file-too-large").with("max", FILE_BYTES_MAX >> 20),
            Self::Format => Code::new("photo-file-format"),
            Self::Damaged => Code::new("photo-file-damaged"),
            Self::TooSmall => Code::new("photo-too-few-pixels").with("min", SIDE_MIN),
            Self::LogoTooSmall => Code::new("photo-too-few-pixels").with("min", LOGO_SIDE_MIN),
            Self::TooManyPixels => Code::new("photo-too-many-pixels").with("max", PIXELS_MAX / 1_000_000),
            Self::Ratio => Code::new("photo-ratio").with("max", RATIO_MAX),
            Self::TooManyDetails => Code::new("photo-too-detailed"),
        }
    }
}

/// The photo of a file with all its files to store. It takes up to some seconds.
pub(super) fn prepare(
    hotel: HotelId,
    file: &[u8],
    alt_text: String,
    deadline: &Deadline,
) -> Result<(Photo, Vec<PhotoFile>), PhotoError> {
    let upright = read(file, deadline, check_size)?;
    let mut widths = widths(upright.width());
    let mut files = Vec::new();
    let mut height = 0;
    let mut image = upright;
    // The largest first: each smaller one is made of the one before.
    for (width, bytes_max) in widths.iter().zip(FILE_BYTES).rev() {
        let from_width = u64::from(image.width());
        let from_height = u64::from(image.height());
        let scaled = (u64::from(*width) * from_height).div_ceil(from_width).max(1) as u32;
        if image.width() != u32::from(*width) {
            image = image.resize_exact((*width).into(), scaled, FilterType::CatmullRom);
        }
        height = height.max(scaled);
        files.push(PhotoFile { width: *width, jpeg: jpeg(&image, bytes_max, QUALITIES)? });
    }
    files.push(preview(&image)?);
    files.reverse();
    widths.insert(0, PHOTO_PREVIEW_WIDTH);
    let id = PhotoId::of_file(hotel, file);
    let height = u16::try_from(height).map_err(|_| PhotoError::Ratio)?;
    Ok((Photo { id, alt_text, widths, height, version: 1, subject: PhotoSubject::Hotel }, files))
}

/// The middle of a photo, in the shape in which a phone shows it: twice as wide as high.
fn preview(image: &DynamicImage) -> Result<PhotoFile, PhotoError> {
    let width = PHOTO_PREVIEW_WIDTH;
    let middle = image.resize_to_fill(width.into(), (width / 2).into(), FilterType::Triangle);
    Ok(PhotoFile { width, jpeg: jpeg(&middle, PREVIEW_BYTES_MAX, PREVIEW_QUALITIES)? })
}

/// Like [`prepare`], for a logo: it can be small and of any shape, and has one file. Transparent parts become white.
pub(super) fn prepare_logo(
    hotel: HotelId,
    file: &[u8],
    alt_text: String,
    deadline: &Deadline,
) -> Result<(Photo, Vec<PhotoFile>), PhotoError> {
    let mut image = read(file, deadline, |width, height| {
        (width.min(height) >= LOGO_SIDE_MIN).ok_or(PhotoError::LogoTooSmall)
    })?;
    if image.width() > LOGO_SIZE.0 || image.height() > LOGO_SIZE.1 {
        image = image.resize(LOGO_SIZE.0, LOGO_SIZE.1, FilterType::CatmullRom);
    }
    let jpeg = jpeg(&image, FILE_BYTES[0], [LOGO_QUALITY].into_iter().chain(QUALITIES))?;
    let width = image.width() as u16;
    let height = image.height() as u16;
    // The same file as a photo has another id.
    let id = PhotoId::of_file(hotel, &jpeg);
    let logo = Photo { id, alt_text, widths: vec![width], height, version: 1, subject: PhotoSubject::Logo };
    Ok((logo, vec![PhotoFile { width, jpeg }]))
}

/// The widths in which a photo is stored.
fn widths(own: u32) -> Vec<u16> {
    let own = u16::try_from(own).unwrap_or(u16::MAX);
    let mut widths: Vec<u16> = PHOTO_WIDTHS.into_iter().filter(|width| *width < own).collect();
    if widths.len() < PHOTO_WIDTHS.len() {
        widths.push(own);
    }
    widths
}

/// Reads a file and turns the photo upright, without transparency.
fn read(
    file: &[u8],
    deadline: &Deadline,
    check_size: fn(u32, u32) -> Result<(), PhotoError>,
) -> Result<DynamicImage, PhotoError> {
    if file.len() > FILE_BYTES_MAX {
        return Err(PhotoError::FileTooLarge);
    }
    let unless_late = |error| if deadline.has_passed() { PhotoError::TooManyDetails } else { error };
    let reader = ImageReader::new(deadline.reader(file, usize::MAX));
    let mut reader = reader.with_guessed_format().map_err(|_| unless_late(PhotoError::Format))?;
    match reader.format() {
        Some(ImageFormat::Jpeg | ImageFormat::Png | ImageFormat::WebP) => {}
        _ => return Err(PhotoError::Format),
    }
    let is_jpeg = reader.format() == Some(ImageFormat::Jpeg);
    let mut limits = Limits::default();
    limits.max_alloc = Some(MEMORY_BYTES_MAX);
    reader.limits(limits);
    let mut decoder = reader.into_decoder().map_err(|_| unless_late(PhotoError::Damaged))?;
    let (width, height) = decoder.dimensions();
    check_pixels(width, height)?;
    check_size(width, height)?;
    // Later steps need four bytes a pixel, also for a grey photo.
    if !is_jpeg && decoder.total_bytes().max(4 * u64::from(width) * u64::from(height)) > MEMORY_BYTES_MAX {
        return Err(PhotoError::TooManyDetails);
    }
    let orientation = decoder.orientation().map_err(|_| PhotoError::Damaged)?;
    let profile = decoder.icc_profile().ok().flatten();
    let mut image: DynamicImage = if is_jpeg {
        // It has a copy of the file.
        drop(decoder);
        super::jpeg::decode(file, width, height, deadline).map_err(unless_late)?.into()
    } else {
        DynamicImage::from_decoder(decoder).map_err(|_| unless_late(PhotoError::Damaged))?
    };
    let width = image.width();
    let height = image.height();
    if width.min(height) > SIDE_MAX {
        let scaled = |side: u32| side * SIDE_MAX / width.min(height);
        image = image.thumbnail_exact(scaled(width), scaled(height));
    }
    image.apply_orientation(orientation);
    if image.color().has_alpha() {
        let mut white = RgbaImage::from_pixel(image.width(), image.height(), Rgba([255; 4]));
        imageops::overlay(&mut white, &image.to_rgba8(), 0, 0);
        image = white.into();
    }
    let image = image.into_rgb8();
    Ok(profile.and_then(|profile| in_srgb(&image, &profile)).unwrap_or(image).into())
}

/// The photo in the colours that browsers assume for files without a profile. Phones use Display P3 and cameras Adobe RGB, which
/// would look pale. `None` if the profile is invalid or not for RGB.
fn in_srgb(image: &RgbImage, profile: &[u8]) -> Option<RgbImage> {
    let profile = ColorProfile::new_from_slice(profile)
        .ok()
        .filter(|profile| profile.color_space == DataColorSpace::Rgb)?;
    let srgb = ColorProfile::new_srgb();
    let options = TransformOptions::default();
    let transform = profile.create_transform_8bit(Layout::Rgb, &srgb, Layout::Rgb, options).ok()?;
    let mut converted = RgbImage::new(image.width(), image.height());
    transform.transform(image, &mut converted).ok()?;
    Some(converted)
}

fn check_pixels(width: u32, height: u32) -> Result<(), PhotoError> {
    if u64::from(width) * u64::from(height) > PIXELS_MAX { Err(PhotoError::TooManyPixels) } else { Ok(()) }
}

fn check_size(width: u32, height: u32) -> Result<(), PhotoError> {
    if width.min(height) < SIDE_MIN {
        Err(PhotoError::TooSmall)
    } else if width.max(height) > width.min(height).saturating_mul(RATIO_MAX) {
        Err(PhotoError::Ratio)
    } else {
        Ok(())
    }
}

/// The JPEG with the best quality that is small enough.
fn jpeg(
    image: &DynamicImage,
    bytes_max: usize,
    qualities: impl IntoIterator<Item = u8>,
) -> Result<Vec<u8>, PhotoError> {
    for quality in qualities {
        let mut bytes = Vec::new();
        image
            .write_with_encoder(JpegEncoder::new_with_quality(&mut bytes, quality))
            .map_err(|_| PhotoError::Damaged)?;
        if bytes.len() <= bytes_max {
            return Ok(bytes);
        }
    }
    Err(PhotoError::TooManyDetails)
}

#[cfg(test)]
mod tests {
    use std::io::Cursor;

    use contracts::search::PHOTO_BYTES_MAX;

    use super::*;

    fn read(
        file: &[u8],
        check_size: fn(u32, u32) -> Result<(), PhotoError>,
    ) -> Result<DynamicImage, PhotoError> {
        super::read(file, &Deadline::unlimited(), check_size)
    }

    fn hotel() -> HotelId {
        HotelId::of_reference("inn")
    }

    /// A picture with shapes and some noise.
    fn picture(width: u32, height: u32) -> DynamicImage {
        RgbImage::from_fn(width, height, |x, y| {
            let noise = (x.wrapping_mul(2_654_435_761) ^ y.wrapping_mul(40_503)) >> 27;
            image::Rgb([(x * 255 / width) as u8, (y * 255 / height) as u8, (noise * 3) as u8])
        })
        .into()
    }

    fn encoded(image: &DynamicImage, format: ImageFormat) -> Vec<u8> {
        let mut bytes = Cursor::new(Vec::new());
        image.write_to(&mut bytes, format).unwrap();
        bytes.into_inner()
    }

    #[test]
    fn a_photo_is_stored_in_the_widths_that_it_has() {
        assert_eq!(FILE_BYTES.iter().sum::<usize>() + PREVIEW_BYTES_MAX, PHOTO_BYTES_MAX);
        for (width, height, format, widths, stored_height) in [
            (1700, 850, ImageFormat::Jpeg, vec![400, 480, 960, 1600], 800),
            (1000, 500, ImageFormat::Png, vec![400, 480, 960, 1000], 500),
            (480, 600, ImageFormat::WebP, vec![400, 480], 600),
        ] {
            let file = encoded(&picture(width, height), format);
            let (photo, files) = prepare(hotel(), &file, "The lake".into(), &Deadline::unlimited()).unwrap();
            assert_eq!((&photo.widths, photo.height), (&widths, stored_height), "{format:?}");
            for (file, width) in files.iter().zip(&widths) {
                let read = image::load_from_memory_with_format(&file.jpeg, ImageFormat::Jpeg).unwrap();
                assert_eq!((file.width, read.width()), (*width, u32::from(*width)));
            }
            assert_eq!(files.len(), widths.len());
            assert!(files[0].jpeg.len() <= PREVIEW_BYTES_MAX);
        }
    }

    #[test]
    fn a_photo_is_turned_upright_and_loses_its_metadata() {
        // Exif with one entry: orientation 6, so turned right by 90 degrees.
        let exif = b"Exif\0\0MM\0\x2a\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0\0\0\0\0";
        let plain = encoded(&picture(900, 600), ImageFormat::Jpeg);
        let mut file = plain[..2].to_vec();
        file.extend([0xff, 0xe1]);
        file.extend(u16::try_from(exif.len() + 2).unwrap().to_be_bytes());
        file.extend(exif);
        file.extend(&plain[2..]);
        let (photo, files) = prepare(hotel(), &file, String::new(), &Deadline::unlimited()).unwrap();
        assert_eq!((photo.width(), photo.height), (600, 900));
        assert!(files.iter().all(|file| !file.jpeg.windows(4).any(|bytes| bytes == b"Exif")));
    }

    #[test]
    fn colours_are_converted_from_the_profile_of_the_file() {
        let with_profile = |profile: Vec<u8>| {
            let mut file = Vec::new();
            let mut encoder = JpegEncoder::new_with_quality(&mut file, 100);
            image::ImageEncoder::set_icc_profile(&mut encoder, profile).unwrap();
            RgbImage::from_pixel(480, 480, image::Rgb([200, 100, 50])).write_with_encoder(encoder).unwrap();
            read(&file, check_size).unwrap().to_rgb8().get_pixel(9, 9).0
        };
        let display_p3 = ColorProfile::new_display_p3().encode().unwrap();
        for (profile, expected) in [(display_p3, [215, 93, 31]), (vec![7; 200], [200, 100, 50])] {
            let found = with_profile(profile);
            assert!(found.iter().zip(expected).all(|(one, other)| one.abs_diff(other) <= 4), "{found:?}");
        }
    }

    #[test]
    fn unusual_but_complete_jpeg_files_are_read() {
        let photo = encoded(&picture(480, 480), ImageFormat::Jpeg);
        let grey = encoded(&picture(480, 480).into_luma8().into(), ImageFormat::Jpeg);
        // Phones append a video, and the first header ends after 20 bytes.
        let with_video = [&photo, b"ftypmp42".as_slice()].concat();
        let with_stray_bytes = [&photo[..20], &[1; 8], &photo[20..]].concat();
        for (index, file) in [grey, with_video, with_stray_bytes].iter().enumerate() {
            assert_eq!(read(file, check_size).map(|image| image.width()), Ok(480), "{index}");
        }
    }

    #[test]
    fn transparency_becomes_white() {
        let clear = RgbaImage::from_pixel(500, 500, Rgba([0, 0, 0, 0]));
        let read = read(&encoded(&clear.into(), ImageFormat::Png), check_size).unwrap();
        assert_eq!(read.to_rgb8().get_pixel(250, 250), &image::Rgb([255; 3]));
    }

    #[test]
    fn other_files_are_refused_with_the_reason() {
        let photo = encoded(&picture(600, 600), ImageFormat::Jpeg);
        let table = [
            (b"GIF89a".to_vec(), PhotoError::Format),
            (b"<svg></svg>".to_vec(), PhotoError::Format),
            (Vec::new(), PhotoError::Format),
            (photo[..200].to_vec(), PhotoError::Damaged),
            (photo[..photo.len() / 2].to_vec(), PhotoError::Damaged),
            ([&photo[..photo.len() / 2], &[0xff, 0xd9]].concat(), PhotoError::Damaged),
            (encoded(&picture(600, 300), ImageFormat::Png), PhotoError::TooSmall),
            (encoded(&picture(1600, 500), ImageFormat::Png), PhotoError::Ratio),
            (vec![0; FILE_BYTES_MAX + 1], PhotoError::FileTooLarge),
        ];
        for (file, expected) in table {
            assert_eq!(read(&file, check_size).err(), Some(expected));
        }
        assert_eq!(check_pixels(16_384, 12_288), Ok(()));
        assert_eq!(check_pixels(21_000, 10_001), Err(PhotoError::TooManyPixels));
    }

    #[test]
    fn a_photo_that_needs_too_much_memory_is_refused_before_it_is_decoded() {
        // The header of a PNG of 7,000 × 7,000 pixels with four channels of 16 bits: 392 MB.
        let header = b"\x89PNG\r\n\x1a\n\0\0\0\x0dIHDR\0\0\x1b\x58\0\0\x1b\x58\x10\x06\0\0\0\xc9\x0b\x67\xcc";
        let file = [&header[..], b"\0\0\0\x02IDAT\x78\x9c"].concat();
        assert_eq!(read(&file, check_size).err(), Some(PhotoError::TooManyDetails));
    }

    /// The letters of a text stand for the segments or chunks that follow a file's header.
    #[test]
    fn files_with_any_number_of_odd_segments_are_read_or_refused() {
        let syntax = hostile_input::Syntax {
            frames: &[("", "")],
            pieces: &[("0", ""), ("1", ""), ("2", "0"), ("3", "")],
            core: "",
            bytes_max: 4_000,
        };
        let jpeg: [&[u8]; 4] = [
            // Exif whose directory refers to itself.
            b"\xff\xe1\0\x16Exif\0\0MM\0\x2a\0\0\0\x08\0\0\0\0\0\x08",
            b"\xff\xe2\0\x12ICC_PROFILE\0\x01\xff\0\0",
            b"\xff\xd8",
            // A frame of 65,535 by 65,535 pixels.
            b"\xff\xc2\0\x0b\x08\xff\xff\xff\xff\x01\x01\x11\0",
        ];
        let png: [&[u8]; 4] = [
            b"\0\0\0\0IDAT\x35\xaf\x06\x1e",
            b"\0\0\0\0tEXt\0\0\0\0",
            b"\x7f\xff\xff\xffiCCP",
            b"\0\0\0\0acTL",
        ];
        let webp: [&[u8]; 4] = [
            b"RIFF\xff\xff\xff\xffWEBP",
            b"ANMF\0\0\0\0",
            b"EXIF\xff\xff\xff\x7f",
            b"VP8X\x0a\0\0\0\x3e\0\0\0\xff\xff\0\xff\xff\0",
        ];
        for (format, header, segments) in
            [(ImageFormat::Jpeg, 2, jpeg), (ImageFormat::Png, 33, png), (ImageFormat::WebP, 12, webp)]
        {
            let whole = encoded(&picture(40, 40), format);
            syntax.fuzz(|letters| {
                let odd = letters.bytes().flat_map(|letter| segments[usize::from(letter - b'0')]);
                let file: Vec<u8> =
                    whole[..header].iter().chain(odd).chain(&whole[header..]).copied().collect();
                let read = read(&file, |_, _| Ok(()));
                assert!(read.is_err() || read.is_ok_and(|image| image.width() == 40));
            });
        }
    }
}
