//! Time zones by number: hotels of one zone are recognised without comparing names.

use std::collections::BTreeMap;

use domain::Date;
use jiff::tz::TimeZone;
use protocol::Timestamp;

#[derive(Debug)]
pub(crate) struct Zones {
    numbers: BTreeMap<String, u16>,
    zones: Vec<TimeZone>,
}

impl Default for Zones {
    fn default() -> Self {
        Self { numbers: BTreeMap::new(), zones: vec![TimeZone::UTC] }
    }
}

impl Zones {
    /// The number of a zone by its IANA name. Unknown names are UTC.
    pub fn add(&mut self, name: &str) -> u16 {
        if let Some(number) = self.numbers.get(name) {
            return *number;
        }
        let Ok(zone) = TimeZone::get(name) else { return 0 };
        let number = u16::try_from(self.zones.len()).expect("there are some hundred names of zones");
        self.zones.push(zone);
        self.numbers.insert(name.to_owned(), number);
        number
    }

    /// The zone with this number.
    pub fn numbered(&self, number: u16) -> &TimeZone {
        &self.zones[usize::from(number)]
    }
}

/// The date in a zone at an instant.
pub(crate) fn local_date(zone: &TimeZone, now: Timestamp) -> Date {
    let now = jiff::Timestamp::from_millisecond(now.millis()).unwrap_or(jiff::Timestamp::UNIX_EPOCH);
    zone.to_datetime(now).date().into()
}
