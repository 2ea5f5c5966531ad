//! Structured data for search engines: its description as JSON-LD, in the vocabulary of schema.org.

use serde_json::{Map, Value, json};

use crate::kit::dependencies::Site;
use crate::parts::picture::is_shown;
use crate::parts::view::HotelView;

/// The hotel as `https://schema.org/Hotel`. Properties without a value are left out.
pub(super) fn hotel(site: &Site, hotel: &HotelView) -> Value {
    let profile = &hotel.profile;
    let public_url = &site.dependencies.public_url;
    let url = format!("{public_url}/hotels/{}", profile.id);
    let photos = profile.photos.iter().filter(|photo| is_shown(photo));
    let image =
        |photo: &String| if photo.starts_with('/') { format!("{public_url}{photo}") } else { photo.clone() };
    let images: Vec<_> = photos.map(image).collect();
    let amenity =
        |name: &String| json!({ "@type": "LocationFeatureSpecification", "name": name, "value": true });
    let amenities: Vec<_> = profile.amenities.iter().map(amenity).collect();
    let mut data = json!({
        "@context": "https://schema.org",
        "@type": "Hotel",
        "@id": url,
        "url": url,
        "name": profile.name,
        "description": profile.description,
        "image": images,
        "address": {
            "@type": "PostalAddress", "streetAddress": profile.address, "addressLocality": profile.city,
            "postalCode": profile.postcode, "addressRegion": profile.region, "addressCountry": profile.country,
        },
        "geo": { "@type": "GeoCoordinates", "latitude": profile.latitude, "longitude": profile.longitude },
        "telephone": profile.phone,
        "vatID": profile.vat_id,
        "checkinTime": format!("{}:00", profile.times.check_in),
        "checkoutTime": format!("{}:00", profile.times.check_out),
        "currenciesAccepted": profile.currency.to_string(),
        "amenityFeature": amenities,
    });
    if profile.stars > 0 {
        data["starRating"] = json!({ "@type": "Rating", "ratingValue": profile.stars });
    }
    without_empty(data)
}

fn without_empty(value: Value) -> Value {
    let is_empty = |value: &Value| match value {
        Value::Null => true,
        Value::String(text) => text.is_empty(),
        Value::Array(items) => items.is_empty(),
        Value::Bool(_) | Value::Number(_) | Value::Object(_) => false,
    };
    match value {
        Value::Object(members) => {
            let members = members.into_iter().map(|(name, value)| (name, without_empty(value)));
            Value::Object(members.filter(|(_, value)| !is_empty(value)).collect::<Map<_, _>>())
        }
        other => other,
    }
}
