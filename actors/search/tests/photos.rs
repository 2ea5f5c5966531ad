//! Photos of hotels: staff permissions, and where guests see them.

use crate::common::*;
use contracts::scope;
use contracts::search::{
    AddPhoto, FindHotels, GetBrand, GetHotel, GetPhotoFile, ListFewHotels, ListPhotos, ListSiteMap,
    PHOTO_BYTES_MAX, PHOTOS_MAX, Photo, PhotoFile, PhotoSubject, Refusal, RemovePhoto, SiteMapPart, Sort,
    UpdatePhoto,
};
use domain::{HotelId, PhotoId};
use group::testing::Bench;
use protocol::{Principal, Variant};
use search::Search;

fn staff(hotel: HotelId) -> Principal {
    Principal {
        subject: "usr_1".into(),
        scopes: vec![scope::HOTEL_MANAGE.into()],
        resources: vec![hotel.to_string()],
        ..Principal::default()
    }
}

fn photo(hotel: HotelId, name: &str) -> AddPhoto {
    let widths = vec![480, 960, 1600];
    let files = widths.iter().map(|width| PhotoFile { width: *width, jpeg: vec![7; usize::from(*width)] });
    let files = files.collect();
    let id = PhotoId::of_file(hotel, name.as_bytes());
    AddPhoto {
        hotel,
        photo: Photo {
            id,
            alt_text: name.into(),
            widths,
            height: 900,
            version: 1,
            subject: PhotoSubject::Hotel,
        },
        files,
    }
}

fn names(photos: &[Photo]) -> Vec<&str> {
    photos.iter().map(|photo| photo.alt_text.as_str()).collect()
}

fn call<M: Variant<Contract = contracts::search::Search>>(
    bench: &Bench<Search>,
    hotel: HotelId,
    request: M,
) -> Result<M::Reply, Refusal> {
    bench.call(&staff(hotel), request)
}

#[test]
fn photos_are_added_sorted_described_and_removed() {
    let bench = bench();
    let inn = plain("inn");
    add(&bench, &inn);
    let hotel = inn.id;
    for name in ["terrace", "room", "lake"] {
        call(&bench, hotel, photo(hotel, name)).unwrap();
    }
    // The same file again adds nothing.
    let photos = call(&bench, hotel, photo(hotel, "room")).unwrap();
    assert_eq!(names(&photos), ["terrace", "room", "lake"]);
    let (terrace, lake) = (photos[0].id, photos[2].id);
    let change = |photo, alt_text: Option<&str>, position, expect| UpdatePhoto {
        hotel,
        photo,
        alt_text: alt_text.map(str::to_owned),
        position,
        expect,
        subject: None,
    };
    let photos = call(&bench, hotel, change(lake, Some("The lake at dawn"), Some(1), Some(1))).unwrap();
    assert_eq!(names(&photos), ["The lake at dawn", "terrace", "room"]);
    let photos = call(&bench, hotel, change(terrace, None, Some(99), None)).unwrap();
    assert_eq!(names(&photos), ["The lake at dawn", "room", "terrace"]);
    assert_eq!(call(&bench, hotel, change(lake, None, None, Some(1))), Err(Refusal::PhotoChanged));
    assert_valid(&bench);

    let photos = call(&bench, hotel, RemovePhoto { hotel, photo: lake, expect: None }).unwrap();
    assert_eq!(names(&photos), ["room", "terrace"]);
    assert_eq!(call(&bench, hotel, RemovePhoto { hotel, photo: lake, expect: None }), Ok(photos.clone()));
    assert_eq!(ask(&bench, GetPhotoFile { photo: lake, width: 480 }), Err(Refusal::NoSuchPhoto));
    assert_eq!(ask(&bench, ListPhotos { hotel }), Ok(photos));
    assert_valid(&bench);
}

#[test]
fn guests_see_uploaded_photos_before_those_of_other_servers() {
    let bench = bench();
    let mut inn = plain("inn");
    inn.photos = vec!["https://inn.example/a.jpg".into()];
    add(&bench, &inn);
    let hotel = inn.id;
    let id = call(&bench, hotel, photo(hotel, "terrace")).unwrap()[0].id;
    let expected = [format!("/photos/{id}/960.jpg"), "https://inn.example/a.jpg".to_owned()];
    let shown = || {
        let found = found(&bench, &FindHotels { sort: Sort::Price, ..sought(None) });
        (ask(&bench, GetHotel { hotel }).unwrap().profile.photos, found.hotels[0].photos.to_vec())
    };
    assert_eq!(shown(), (expected.to_vec(), expected.to_vec()));
    // A change of the profile keeps them.
    inn.name = "Hotel by the lake".into();
    apply(&bench, contracts::search::UpdateHotel { hotel: inn.clone(), at: at(1) });
    assert_eq!(shown(), (expected.to_vec(), expected.to_vec()));

    for (wanted, width) in [(480, 480), (500, 960), (960, 960), (1200, 1600), (4000, 1600), (0, 480)] {
        let file = ask(&bench, GetPhotoFile { photo: id, width: wanted }).unwrap();
        assert_eq!((file.width, file.jpeg.len()), (width, usize::from(width)), "{wanted}");
    }
    assert_valid(&bench);
}

#[test]
fn what_staff_may_not_do_is_refused() {
    let bench = bench();
    let (inn, other) = (plain("inn"), plain("other"));
    add(&bench, &inn);
    let hotel = inn.id;
    assert_eq!(call(&bench, other.id, photo(hotel, "a")), Err(Refusal::NotYourHotel));
    assert_eq!(call(&bench, other.id, photo(other.id, "a")), Err(Refusal::NoSuchHotel));
    let mut large = photo(hotel, "a");
    large.files[2].jpeg = vec![0; PHOTO_BYTES_MAX];
    assert_eq!(call(&bench, hotel, large), Err(Refusal::PhotoTooLarge));
    let mut wrong = photo(hotel, "a");
    wrong.files.pop();
    assert_eq!(call(&bench, hotel, wrong), Err(Refusal::PhotoTooLarge));
    for number in 0..PHOTOS_MAX {
        call(&bench, hotel, photo(hotel, &number.to_string())).unwrap();
    }
    let max = PHOTOS_MAX as u32;
    assert_eq!(call(&bench, hotel, photo(hotel, "one more")), Err(Refusal::TooManyPhotos { max }));
    assert_valid(&bench);
}

#[test]
fn each_hotel_is_in_one_part_of_the_sitemap() {
    let bench = bench();
    let mut hotels: Vec<_> = (0..40).map(|number| plain(&number.to_string())).collect();
    hotels[7].active = false;
    hotels.iter().for_each(|hotel| add(&bench, hotel));
    let mut expected: Vec<_> = hotels.iter().filter(|hotel| hotel.active).map(|hotel| hotel.id).collect();
    expected.sort_unstable();
    let whole = ask(&bench, ListSiteMap { part: 0, parts: 1 }).unwrap();
    assert_eq!(whole, SiteMapPart { parts: 1, hotels: expected.clone() });
    let parts = (0..4).flat_map(|part| ask(&bench, ListSiteMap { part, parts: 4 }).unwrap().hotels);
    let mut parts: Vec<_> = parts.collect();
    parts.sort_unstable();
    assert_eq!(parts, expected);
}

#[test]
fn room_photos_and_the_logo_are_not_photos_of_the_hotel() {
    let bench = bench();
    let inn = plain("inn");
    add(&bench, &inn);
    let (hotel, room) = (inn.id, PhotoSubject::RoomType(inn.room_types[0].id));
    let upload = |name, subject| {
        let mut request = photo(hotel, name);
        request.photo.subject = subject;
        call(&bench, hotel, request)
    };
    assert_eq!(upload("other", PhotoSubject::RoomType(domain::RoomTypeId(1))), Err(Refusal::NoSuchRoomType));
    upload("bed", room).unwrap();
    let old = upload("old logo", PhotoSubject::Logo).unwrap()[1].id;
    let photos = upload("logo", PhotoSubject::Logo).unwrap();
    assert_eq!(names(&photos), ["bed", "logo"]);
    assert_eq!(ask(&bench, GetPhotoFile { photo: old, width: 480 }), Err(Refusal::NoSuchPhoto));
    assert_eq!(ask(&bench, GetBrand { hotel }).unwrap().logo.unwrap().0, photos[1]);
    let shown = || {
        let profile = ask(&bench, GetHotel { hotel }).unwrap().profile;
        (profile.photos.len() - inn.photos.len(), profile.room_types[0].details.photos.len())
    };
    assert_eq!(shown(), (0, 1));
    let change = |photo, subject| {
        call(
            &bench,
            hotel,
            UpdatePhoto {
                hotel,
                photo,
                alt_text: None,
                position: None,
                expect: None,
                subject: Some(subject),
            },
        )
    };
    assert_eq!(change(photos[1].id, room), Err(Refusal::LogoIsNoPhoto));
    change(photos[0].id, PhotoSubject::Hotel).unwrap();
    assert_eq!(shown(), (1, 0));
    assert_valid(&bench);
}

#[test]
fn hotels_are_listed_only_if_they_are_few() {
    let bench = bench();
    let mut hotels = ["a", "b", "closed"].map(plain);
    hotels[2].active = false;
    hotels.iter().for_each(|hotel| add(&bench, hotel));
    assert_eq!([1, 2, 12].map(|limit| ask(&bench, ListFewHotels { limit }).unwrap().len()), [0, 2, 2]);
}

#[test]
fn the_files_of_photos_are_finished_rows_and_are_removed_with_them() {
    let (bench, inn) = (bench(), plain("inn"));
    add(&bench, &inn);
    let are_finished = || -> Vec<bool> {
        let files = bench.rows().into_iter().filter(|(_, value)| value.ends_with(&[7; 400]));
        files.map(|(key, value)| group::engine::is_finished::<Search>(&key, &value)).collect()
    };
    let added = call(&bench, inn.id, photo(inn.id, "terrace")).unwrap();
    assert_eq!(are_finished(), [true; 3]);
    call(&bench, inn.id, RemovePhoto { hotel: inn.id, photo: added[0].id, expect: None }).unwrap();
    assert!(are_finished().is_empty());
}
