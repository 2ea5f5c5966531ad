//! A hotel's own site: its colour and logo, and the hotels of a server that has only a few.

use domain::{Colour, HotelId};
use protocol::{Request, Route};
use serde::{Deserialize, Serialize};

use super::{HotelDetails, Photo, PhotoFile};

/// The most hotels that [`ListFewHotels`] returns.
pub const FEW_HOTELS_MAX: u8 = 12;

/// Reads the colour and the logo of a hotel, for mails and documents.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Brand, route = Route::SINGLE, public)]
pub struct GetBrand {
    pub hotel: HotelId,
}

/// The colour and the logo of a hotel.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Brand {
    pub colour: Option<Colour>,
    pub logo: Option<(Photo, PhotoFile)>,
}

/// Lists all hotels that can be booked, by name. The list is empty if there are more than `limit`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<HotelDetails>, route = Route::SINGLE, public)]
pub struct ListFewHotels {
    /// At most [`FEW_HOTELS_MAX`].
    pub limit: u8,
}
