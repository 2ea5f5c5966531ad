//! The hotel's colour and logo in the data of mails and documents.

use std::time::Duration;

use contracts::search::GetBrand;
use domain::{Colour, HotelId};
use group::{Call, Client};
use serde_json::{Value, json};

/// A guest needs the document more than its logo, so this is all that an outage of `search` may cost.
const TIMEOUT: Duration = Duration::from_millis(500);

/// The colour of buttons for hotels without their own.
pub(crate) const USUAL_COLOUR: &str = "#1f4d3a";

/// The member `brand` of the data of a mail or document: `colour`, and `logo` with `path`, `width`, `height` and `jpeg` in base 64.
/// Either is null if the hotel has none, or if `search` is unavailable.
pub async fn brand(client: &Client, call: &Call, hotel: HotelId) -> Value {
    let call = Call { deadline: call.deadline.min(tokio::time::Instant::now() + TIMEOUT), ..call.clone() };
    let brand = client.call(&call, GetBrand { hotel }).await.unwrap_or_default();
    let logo = brand.logo.map(|(logo, file)| {
        let jpeg = data_encoding::BASE64.encode(&file.jpeg);
        json!({ "path": logo.path(file.width), "width": file.width, "height": logo.height, "jpeg": jpeg })
    });
    json!({ "colour": brand.colour.map(|colour| colour.readable_on(Colour::WHITE).to_string()), "logo": logo })
}

/// Sets the member `brand` of data that is JSON text.
pub fn with_brand(data_json: &str, brand: Value) -> String {
    let Ok(Value::Object(mut data)) = serde_json::from_str(data_json) else { return data_json.to_owned() };
    data.insert("brand".to_owned(), brand);
    Value::Object(data).to_string()
}
