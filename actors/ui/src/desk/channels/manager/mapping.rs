//! The second step: a room type for each room of the channel manager, and a rate plan for each of its prices.

use contracts::channels::{
    ConnectionState, GetConnection, Mapping, RATE_MAPPINGS_MAX, RateMapping, RemoteId, RemoteProperty,
    RemoteRoom, RoomMapping, UpdateConnection,
};
use contracts::scope;
use domain::{Hotel, RatePlanId, RoomType, RoomTypeId};
use input::{Input, List};
use poem::{Response, handler};
use serde::Serialize;
use use_cases::connection::{self, suggestions};

use super::words;
use crate::desk::frame::{Desk, Section};
use crate::kit::form::Choice;
use crate::kit::{Fields, Form, FormView, Locale, PageContext, PageError, escape, template, text};

#[derive(Clone, Input)]
struct MappingForm {
    #[input(RemoteId)]
    property: String,
    #[input(List<MappedRoom, 0, 1000>, default)]
    rooms: Vec<MappedRoom>,
}

#[derive(Clone, Input)]
struct MappedRoom {
    #[input(RemoteId)]
    room: String,
    room_type: Option<RoomTypeId>,
    /// The room type whose rate plans the form has offered.
    offered: Option<RoomTypeId>,
    #[input(List<MappedPrice, 0, RATE_MAPPINGS_MAX>, default)]
    rates: Vec<MappedPrice>,
}

#[derive(Clone, Input)]
struct MappedPrice {
    #[input(RemoteId)]
    price: String,
    rate_plan: Option<RatePlanId>,
}

#[derive(Serialize)]
struct MappingPage<'a> {
    form: FormView,
    property: &'a str,
    /// The name and the address of each other property of the account.
    others: Vec<(&'a str, String)>,
    has_other_currency: bool,
    is_suggested: bool,
    is_on: bool,
}

template!(MappingPage<'_>, "desk/channels/mapping.html");

#[handler]
pub(in crate::desk::channels) async fn show(
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::CONNECTIONS_WRITE).await?;
    let hotel = &desk.hotel;
    let locale = context.locale;
    let start = desk.href("/channels/manager");
    let Ok(stored) = context.attempt(&desk.call, GetConnection { hotel: hotel.id, waits: false }).await?
    else {
        return Ok(context.redirect(&start));
    };
    let named = fields.one::<RemoteId, _>("property");
    let named = named.and_then(|id| stored.properties.iter().find(|property| property.id == id));
    let property = named.or_else(|| Some(connection::mapped(&stored)?.0));
    let Some(property) = property.or_else(|| suggestions::property(hotel, &stored.properties)) else {
        return Ok(context.redirect(&start));
    };
    let saved = stored.mapping.as_ref().filter(|mapping| mapping.property == property.id);
    let mut mapping = saved.cloned().unwrap_or_else(|| suggestions::mapping(hotel, property));
    let mut form = Form::showing(&context, MappingForm::new(property, &mapping));
    form.set_version(stored.version);
    let is_sent = form.submitted(&context, &fields)?.is_some();
    if context.is_posted() && form.is_valid() {
        let expect = form.opened_with::<u32>();
        mapping = form.value.mapping(hotel, property);
        let has_new_rates =
            form.value.rooms.iter().any(|row| row.room_type.is_some() && row.room_type != row.offered);
        if is_sent && !has_new_rates {
            let update = UpdateConnection { hotel: hotel.id, mapping: Some(mapping), is_on: None, expect };
            if form.send(&context, &desk.call, update).await?.is_some() {
                return Ok(context.redirect(&format!("{start}/preview")));
            }
        } else {
            form = Form::showing(&context, MappingForm::new(property, &mapping));
            form.set_version(expect.unwrap_or(stored.version));
            if is_sent {
                form.fail(text!(locale, "desk-mapping-check-rates"), "");
            }
        }
    }
    let others = stored.properties.iter().filter(|other| other.id != property.id);
    let page = MappingPage {
        form: view(locale, &form, hotel, property),
        property: &property.name,
        others: others
            .map(|other| (&*other.name, format!("{start}/mapping?property={}", escape(&other.id))))
            .collect(),
        has_other_currency: property.currency != Some(hotel.currency),
        is_suggested: saved.is_none(),
        is_on: stored.state == ConnectionState::On,
    };
    desk.show(&mut context, Section::Channels, &text!(locale, "desk-mapping"), &page)
}

impl MappingForm {
    /// With a row for each room, and for each price of a mapped room.
    fn new(property: &RemoteProperty, mapping: &Mapping) -> Self {
        let row = |room: &RemoteRoom| {
            let mapped = mapping.rooms.iter().find(|mapped| mapped.room == room.id);
            let rates = room.prices.iter().filter(|price| !price.is_linked).filter_map(|price| {
                let rate = mapped?.rates.iter().find(|rate| rate.price == price.id);
                Some(MappedPrice { price: price.id.clone(), rate_plan: rate.map(|rate| rate.rate_plan) })
            });
            let room_type = mapped.map(|mapped| mapped.room_type);
            MappedRoom { room: room.id.clone(), room_type, offered: room_type, rates: rates.collect() }
        };
        Self { property: property.id.clone(), rooms: property.rooms.iter().map(row).collect() }
    }

    /// A room with a newly chosen room type gets suggested rates.
    fn mapping(&self, hotel: &Hotel, property: &RemoteProperty) -> Mapping {
        let rate =
            |row: &MappedPrice| Some(RateMapping { price: row.price.clone(), rate_plan: row.rate_plan? });
        let room = |row: &MappedRoom| {
            let room_type = row.chosen(hotel)?;
            let rates = if row.offered == row.room_type {
                row.rates.iter().filter_map(rate).collect()
            } else {
                suggestions::rates(room_type, property.room(&row.room)?)
            };
            Some(RoomMapping { room: row.room.clone(), room_type: room_type.id, rates })
        };
        Mapping { property: self.property.clone(), rooms: self.rooms.iter().filter_map(room).collect() }
    }
}

impl MappedRoom {
    fn chosen<'a>(&self, hotel: &'a Hotel) -> Option<&'a RoomType> {
        hotel.room_types.iter().find(|room_type| Some(room_type.id) == self.room_type)
    }
}

/// Each row has its own labels and choices, which the type of the form cannot state.
fn view(locale: Locale, form: &Form<MappingForm>, hotel: &Hotel, property: &RemoteProperty) -> FormView {
    let none = || std::iter::once(Choice::new("", text!(locale, "desk-mapping-none")));
    let choice = |id: String, name: &str, is_on_sale: bool, value: &str| {
        let is_chosen = id == value;
        (is_on_sale || is_chosen).then(|| Choice { is_chosen, ..Choice::new(id, name) })
    };
    let mut view = form.view();
    let rows = view.fields.get_mut("rooms").into_iter().flat_map(|list| &mut list.rows);
    for (row, typed) in rows.zip(&form.value.rooms) {
        let room = property.room(&typed.room);
        row.label = Some(room.map_or(&typed.room, |room| &room.name).clone());
        let size = room.and_then(|room| room.units.zip(room.sleeps));
        row.hint =
            size.map(|(units, sleeps)| text!(locale, "desk-mapping-size", units = units, sleeps = sleeps));
        if let Some(field) = row.fields.get_mut("room_type") {
            let all = hotel.room_types.iter();
            let all = all.filter_map(|own| choice(own.id.to_string(), &own.name, own.active, &field.value));
            (field.control, field.choices) = ("select", none().chain(all).collect());
        }
        let plans = typed.chosen(hotel).map_or(&[][..], |room_type| &room_type.rate_plans);
        let rates = row.fields.get_mut("rates").into_iter().flat_map(|list| &mut list.rows);
        for (field, typed) in rates.filter_map(|rate| rate.fields.get_mut("rate_plan")).zip(&typed.rates) {
            let all = plans.iter().filter_map(|plan| {
                choice(plan.id.to_string(), &plan.name, plan.active && !plan.is_private, &field.value)
            });
            (field.control, field.choices) = ("select", none().chain(all).collect());
            field.label = Some(words::price(locale, room, &typed.price));
        }
    }
    view
}
