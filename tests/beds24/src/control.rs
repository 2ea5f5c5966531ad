//! The control API: the actions of the hotel and the portals, and the test's view of the state.

use std::collections::BTreeMap;

use jiff::civil::Date;
use serde_json::{Value, json};

use crate::account::Account;
use crate::calendar::{PRICES, Room};
use crate::http::{dates, field, merged};

const FIRST_PROPERTY: u64 = 1_001;
const FIRST_ROOM: u64 = 50_001;

impl Account {
    /// Performs one of the actions that the README lists.
    ///
    /// # Errors
    /// The reason, if the action is invalid or refused.
    pub fn control(&mut self, now_ms: i64, name: &str, body: &Value) -> Result<Value, String> {
        match name {
            "property" => return self.add_property(body),
            "invite" => return Ok(json!({ "code": self.tokens.invite(now_ms, field(body, "scopes")?) })),
            "book" => return self.book(now_ms, body),
            "modify" => return self.modify(now_ms, body),
            "cancel" => return self.cancel(now_ms, field(body, "reference")?),
            "bookings" => return Ok(self.bookings.values().map(|booking| booking.fields.clone()).collect()),
            "calendar" => return self.days(body),
            "traffic" => return Ok(json!(self.traffic)),
            "edit" => {
                if let Some(errors) = self.write_room(now_ms, body, None).get("errors") {
                    return Err(errors.to_string());
                }
            }
            "webhook" => {
                let (url, header): (&str, Option<&str>) = (field(body, "url")?, field(body, "customHeader")?);
                let property =
                    self.properties.get_mut(&field(body, "propertyId")?).ok_or("unknown property")?;
                property["webhooks"] = json!({ "version": "twoNoPersonalData", "url": url, "customHeader": header.unwrap_or("") });
            }
            "settings" => {
                let settings = serde_json::from_value(merged(json!(self.settings), body));
                self.settings = settings.map_err(|error| error.to_string())?;
            }
            "faults" => self.faults = field(body, "next")?,
            "revoke" => {
                self.tokens.access.clear();
                if body["refreshTokens"] == true {
                    self.tokens.refresh.clear();
                }
            }
            _ => return Err(format!("unknown action: {name}")),
        }
        Ok(json!({}))
    }

    fn add_property(&mut self, given: &Value) -> Result<Value, String> {
        let property = FIRST_PROPERTY + self.properties.len() as u64;
        let rule =
            |id| json!({ "id": id, "name": format!("Price {id}"), "priceFor": { "type": "maxCapacity" } });
        let mut rooms = Vec::new();
        for given in field::<Vec<Value>>(given, "roomTypes")? {
            let id = FIRST_ROOM + self.rooms.len() as u64;
            let usual = json!({
                "id": id, "propertyId": property, "maxAdult": null, "maxChildren": null, "minStay": null, "maxStay": null,
                "restrictionStrategy": "firstNight", "priceRules": (1..=PRICES).map(rule).collect::<Value>(),
            });
            let room = Room {
                property,
                quantity: field(&given, "qty")?,
                min_stay: given["minStay"].as_i64().unwrap_or(1),
                max_stay: given["maxStay"].as_i64().unwrap_or(364),
                days: BTreeMap::new(),
            };
            self.rooms.insert(id, room);
            rooms.push(merged(usual, &given));
        }
        let shown = merged(given.clone(), &json!({ "id": property, "roomTypes": rooms }));
        self.properties.insert(property, shown.clone());
        Ok(shown)
    }

    fn days(&self, body: &Value) -> Result<Value, String> {
        let room = self.rooms.get(&field(body, "roomId")?).ok_or("unknown room")?;
        let to: Date = field(body, "to")?;
        let days = dates(field(body, "from")?).take_while(|date| *date <= to);
        Ok(days.map(|date| merged(room.show(date), &json!({ "date": date }))).collect())
    }
}
