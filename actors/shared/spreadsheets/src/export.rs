//! The reservations of an export as a table, with the columns of an import and one row for each room.

use std::io::Write;

use domain::Currency;
use serde_json::Value;

use crate::bookings::ages;
use crate::columns::EXPORTED;
use crate::formula::harmless;
use crate::{COLUMNS, minor_digits};
use render::decimal;

/// A table that is being written.
#[derive(Debug)]
pub struct Rows<W: Write> {
    writer: csv::Writer<W>,
    currency: Currency,
}

impl<W: Write> Rows<W> {
    /// Writes the headings.
    ///
    /// # Errors
    /// If the file cannot be written.
    pub fn new(file: W, currency: Currency) -> csv::Result<Self> {
        let mut writer = csv::Writer::from_writer(file);
        writer.write_record(COLUMNS[..EXPORTED].iter().map(|column| column.name))?;
        Ok(Self { writer, currency })
    }

    /// Writes a `ReservationRecord` of the REST API. Its payments count for its rooms in turn, last for those that do not take
    /// place; its other charges are left out.
    ///
    /// # Errors
    /// If the file cannot be written.
    pub fn add(&mut self, record: &Value) -> csv::Result<()> {
        let list = |value: &'_ Value| value.as_array().cloned().unwrap_or_default();
        let text = |value: &Value| harmless(value.as_str().unwrap_or_default());
        let payments = list(&record["payments"]);
        let mut unshared: i64 = payments.iter().filter_map(|payment| payment["amount"].as_i64()).sum();
        let portal = &record["portal"];
        let [mut collected, mut commission] =
            ["collected", "commission"].map(|name| portal[name]["amount"].as_i64().unwrap_or(0));
        let digits = minor_digits(self.currency);
        let stays = list(&record["stays"]);
        let total = |stay: &Value| stay["total"]["amount"].as_i64().unwrap_or(0);
        let mut order: Vec<usize> = (0..stays.len()).collect();
        order.sort_by_key(|index| matches!(status(&stays[*index]), "cancelled" | "no_show"));
        let mut shares = vec![[0; 3]; stays.len()];
        for index in order {
            let paid = unshared.clamp(0, total(&stays[index]).max(0));
            shares[index] = [paid, collected.min(paid), std::mem::take(&mut commission)];
            unshared -= paid;
            collected -= collected.min(paid);
        }
        for (stay, [paid, collected, commission]) in stays.iter().zip(shares) {
            self.writer.write_record(COLUMNS[..EXPORTED].iter().map(|column| match column.name {
                "reference" | "source" => text(&record[column.name]),
                "status" => status(stay).to_owned(),
                "company" => text(&record["company_name"]),
                "name" if stay["guest_name"].is_string() => text(&stay["guest_name"]),
                "name" | "email" | "phone" | "country" => text(&record["guest"][column.name]),
                "adults" => stay["adults"].to_string(),
                "children" => list(&stay["children"]).len().to_string(),
                "child_ages" => ages(list(&stay["children"])),
                "total" => decimal(total(stay), digits),
                "paid" => decimal(paid, digits),
                "portal_collected" => decimal(collected, digits),
                "commission" => decimal(commission, digits),
                "payment_method" if portal["has_virtual_card"] == true => "virtual_card".to_owned(),
                "room_type" => text(&stay["room_type_name"]),
                "room" => text(&stay["room_number"]),
                name => text(&stay[name]),
            }))?;
        }
        Ok(())
    }

    /// # Errors
    /// If the file cannot be written.
    pub fn finish(mut self) -> std::io::Result<()> {
        self.writer.flush()
    }
}

/// The status of a stay, as that of a reservation with one room.
fn status(stay: &Value) -> &str {
    match stay["status"].as_str().unwrap_or_default() {
        "expected" => "confirmed",
        "in_house" => "checked_in",
        "departed" => "checked_out",
        other => other,
    }
}

#[cfg(test)]
mod tests {
    use language::Locale;
    use serde_json::json;

    use super::*;
    use crate::Sheet;
    use crate::formula::restored;

    #[test]
    fn an_export_has_no_formula_and_is_read_back_unchanged() {
        let guest = json!({"name": "a;=1+1", "phone": "+43 1 234567"});
        let mut file = Vec::new();
        let mut rows = Rows::new(&mut file, Currency::EUR).unwrap();
        rows.add(&json!({"reference": "-7", "guest": guest, "stays": [{"adults": 2}]})).unwrap();
        rows.finish().unwrap();
        let text = String::from_utf8(file).unwrap();
        assert!(!text.split([',', ';', '\n']).any(|cell| cell.starts_with(['=', '+', '-'])), "{text}");
        let sheet = Sheet::read(&text, Locale::DEFAULT).unwrap();
        let read = |column| restored(&sheet.rows[0].1[sheet.position(column).unwrap()]);
        assert_eq!(["reference", "name", "phone"].map(read), ["-7", "a;=1+1", "+43 1 234567"]);
    }

    #[test]
    fn each_row_has_the_status_of_its_room_and_payments_go_to_those_that_take_place() {
        let stays =
            ["no_show", "departed", "expected"].map(|of| json!({"status": of, "total": {"amount": 200}}));
        let mut file = Vec::new();
        let mut rows = Rows::new(&mut file, Currency::EUR).unwrap();
        rows.add(&json!({"reference": "7", "stays": stays, "payments": [{"amount": 300}]})).unwrap();
        rows.finish().unwrap();
        let sheet = Sheet::read(&String::from_utf8(file).unwrap(), Locale::DEFAULT).unwrap();
        let read = |column| {
            let position = sheet.position(column).unwrap();
            [0, 1, 2].map(|row| sheet.rows[row].1[position].to_string())
        };
        assert_eq!(read("status"), ["no_show", "checked_out", "confirmed"]);
        assert_eq!(read("paid"), ["0.00", "2.00", "1.00"]);
    }
}
