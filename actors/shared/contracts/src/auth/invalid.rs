//! Reasons why a grant or a request field is invalid. They are codes because replies are stored and versions of the program word
//! them differently.

use serde::{Deserialize, Serialize};

/// Why a code or a token cannot be used or issued.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum InvalidGrant {
    #[error("unknown code")]
    UnknownCode,
    #[error("the code was issued to another client")]
    CodeOfOther,
    #[error("the redirect URI differs from the authorization request")]
    RedirectDiffers,
    #[error("the code verifier does not match")]
    WrongVerifier,
    #[error("the code has expired")]
    CodeExpired,
    /// A hash of a new code is in use.
    #[error("the code was already issued")]
    CodeNotNew,
    #[error("unknown refresh token")]
    UnknownRefreshToken,
    #[error("the refresh token was issued to another client")]
    RefreshTokenOfOther,
    #[error("the refresh token has expired")]
    RefreshTokenExpired,
    #[error("the refresh token was used too often")]
    RefreshTokenOverused,
    /// A hash of a new refresh token is in use.
    #[error("the refresh token was already issued")]
    RefreshTokenNotNew,
    #[error("the session has ended")]
    SessionEnded,
    /// An access token or a refresh token that is revoked.
    #[error("the token was issued to another client")]
    TokenOfOther,
    /// The user has a new password or new roles, or has closed the account.
    #[error("the account has changed: sign in again")]
    AccountChanged,
    #[error("unknown device code")]
    UnknownDeviceCode,
    #[error("the client has too many pending device authorizations")]
    TooManyDevices,
}

/// Why a field is invalid. The text is the end of a sentence.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum InvalidField {
    #[error("must have 1 to {chars_max} characters")]
    Name { chars_max: u32 },
    #[error("must have 1 to 40 characters of a-z, 0-9 and -, and must not be `ui`")]
    Id,
    #[error("must be confidential for a client with a secret")]
    PublicWithSecret,
    #[error("must be public for a client without a secret")]
    ConfidentialWithoutSecret,
    #[error("must contain at least one scope")]
    NoScopes,
    /// The scope at this index.
    #[error("is not a known scope")]
    UnknownScope { at: u32 },
    #[error("must contain at least one grant type")]
    NoGrantTypes,
    #[error("must not contain client_credentials for a public client")]
    PublicWithCredentials,
    #[error("must contain authorization_code or device_code together with refresh_token")]
    RefreshTokenAlone,
    #[error("must have at most {max} entries")]
    TooManyRedirects { max: u32 },
    #[error("must have at least one entry for authorization_code")]
    NoRedirects,
    /// The redirect URI at this index.
    #[error("{why}")]
    Redirect { at: u32, why: InvalidRedirect },
    #[error("must have at most {max} entries")]
    TooManyHotels { max: u32 },
    /// The hotel at this index.
    #[error("must be the only entry: `*` means all hotels")]
    AllHotelsAndOthers { at: u32 },
    /// The hotel at this index.
    #[error("is not a hotel id")]
    HotelId { at: u32 },
    /// How long the previous secret of a client stays valid.
    #[error("must be at most {secs_max} ({} days)", secs_max / 86_400)]
    Overlap { secs_max: u32 },
    #[error("must be a user (usr_…), a guest session (gst_…) or a link (lnk_…)")]
    OnBehalfOf,
}

impl InvalidField {
    /// The JSON pointer of the field, without the first slash.
    pub fn field(self) -> String {
        let name = match self {
            Self::Name { .. } => "name",
            Self::Id => "id",
            Self::PublicWithSecret | Self::ConfidentialWithoutSecret => "kind",
            Self::NoScopes => "scopes",
            Self::UnknownScope { at } => return format!("scopes/{at}"),
            Self::NoGrantTypes | Self::PublicWithCredentials | Self::RefreshTokenAlone => "grant_types",
            Self::TooManyRedirects { .. } | Self::NoRedirects => "redirect_uris",
            Self::Redirect { at, .. } => return format!("redirect_uris/{at}"),
            Self::TooManyHotels { .. } => "hotel_ids",
            Self::AllHotelsAndOthers { at } | Self::HotelId { at } => return format!("hotel_ids/{at}"),
            Self::Overlap { .. } => "overlap_seconds",
            Self::OnBehalfOf => "on_behalf_of",
        };
        name.to_owned()
    }
}

/// Why a redirect URI cannot be registered.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum InvalidRedirect {
    #[error("must have 1 to {bytes_max} characters")]
    Length { bytes_max: u32 },
    #[error("must be a URI without a fragment")]
    Characters,
    #[error("must be absolute")]
    Relative,
    #[error("must contain a host and no user information")]
    Host,
    #[error("must use https, unless it is a loopback address")]
    Http,
    #[error("must use https or a private-use scheme such as com.example.app")]
    Scheme,
}
