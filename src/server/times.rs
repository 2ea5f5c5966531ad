//! The times of backups, as text.

use protocol::Timestamp;

const TIME: &str = "%Y%m%dT%H%M%S%.3fZ";

/// A time as in the names of objects: `20270601T031500.250Z`.
pub fn id(at: Timestamp) -> String {
    jiff::Timestamp::from_millisecond(at.millis()).unwrap_or_default().strftime(TIME).to_string()
}

/// A time for people: `2027-06-01 03:15:00 UTC`.
pub fn readable(at: Timestamp) -> String {
    jiff::Timestamp::from_millisecond(at.millis())
        .unwrap_or_default()
        .strftime("%Y-%m-%d %H:%M:%S UTC")
        .to_string()
}

/// Reads an id, a time of RFC 3339, or one of [`readable`], which stands for the end of its second.
///
/// # Errors
/// When it is neither.
pub fn parse_time(text: &str) -> Result<Timestamp, String> {
    let at = text
        .replace(" UTC", ".999Z")
        .parse::<jiff::Timestamp>()
        .map_err(|_| "write an id from `auberge backup list`, or a time such as 2027-06-01T03:15:00Z")?;
    Ok(Timestamp(at.as_millisecond()))
}
