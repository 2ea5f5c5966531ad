//! The emergency list: the guests, rooms and balances with which a hotel can work while its server is down.

use domain::HotelId;
use protocol::Request;
use serde::{Deserialize, Serialize};

use crate::pdf::{self, RenderDocument};

/// Reads the emergency list as of now.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = EmergencyList, at = self.hotel, access = crate::any_of!(RESERVATIONS_READ), heavy)]
pub struct GetEmergencyList {
    pub hotel: HotelId,
    /// A tag of BCP 47. `None`: the hotel's language.
    pub language: Option<String>,
}

/// The reply to [`GetEmergencyList`]. It is never stored.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, derive_more::Debug)]
// Personal data is never logged.
#[debug("EmergencyList")]
pub struct EmergencyList {
    /// With the local date and time.
    pub file_name: String,
    /// The data of the template [`pdf::EMERGENCY_LIST`].
    pub data_json: String,
    /// The numbers in `data_json`, where they cannot be marked. A masked call does not hide them there, so do not use one.
    #[serde(serialize_with = "protocol::disclosure::phone")]
    pub phones: Vec<String>,
    #[serde(serialize_with = "protocol::disclosure::owner")]
    pub hotel: HotelId,
}

impl EmergencyList {
    /// The request for its PDF file.
    pub fn document(&self) -> RenderDocument {
        let template = pdf::EMERGENCY_LIST.to_owned();
        RenderDocument { template, data_json: self.data_json.clone(), issued: None }
    }
}
