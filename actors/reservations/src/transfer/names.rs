//! Matches the room types, rate plans and rooms of two servers by their names. Their ids differ if they were renamed, and rooms get
//! new ones.

use std::collections::BTreeMap;

use contracts::reservations::{
    Breakdown, Figures, Measure, RecordOriginal, Room, TransferredBooks, TransferredRecord,
};
use domain::Hotel;

/// The names of a hotel's room types, rate plans and rooms.
pub(super) struct Names {
    by_id: BTreeMap<u128, String>,
    by_name: BTreeMap<String, u128>,
}

impl Names {
    pub fn new(hotel: &Hotel, rooms: &[Room]) -> Self {
        // Names are unique only among the entries on sale.
        let named = |name: &str, active: bool| format!("{}{name}", if active { '+' } else { '-' });
        let mut by_id: BTreeMap<_, _> =
            rooms.iter().map(|room| (room.id.0, format!("#{}", room.number))).collect();
        for room_type in &hotel.room_types {
            let name = named(&room_type.name, room_type.active);
            for plan in &room_type.rate_plans {
                by_id.insert(plan.id.0, format!("{name}\n{}", named(&plan.name, plan.active)));
            }
            by_id.insert(room_type.id.0, name);
        }
        Self { by_name: by_id.iter().map(|(id, name)| (name.clone(), *id)).collect(), by_id }
    }

    /// Adds the names that a record needs.
    pub fn attach(&self, mut record: TransferredRecord) -> RecordOriginal {
        let mut names = BTreeMap::new();
        each_id(&mut record, &mut |id| names.extend(self.by_id.get(&*id).map(|name| (*id, name))));
        RecordOriginal { record, names: names.into_iter().map(|(id, name)| (id, name.clone())).collect() }
    }

    /// Replaces a record's ids with this server's. An id without a match is kept, such as that of a removed
    /// rate plan.
    pub fn resolve(&self, RecordOriginal { mut record, names }: RecordOriginal) -> TransferredRecord {
        let is_other = |(id, name): &&(u128, String)| self.by_id.get(id) != Some(name);
        let others = names.iter().filter(is_other);
        let ids: BTreeMap<_, _> =
            others.filter_map(|(id, name)| Some((*id, *self.by_name.get(name)?))).collect();
        each_id(&mut record, &mut |id| *id = ids.get(&*id).copied().unwrap_or(*id));
        record
    }
}

fn each_id_in(figures: &mut Figures, visit: &mut dyn FnMut(&mut u128)) {
    for (mut measure, amount) in std::mem::take(&mut figures.0) {
        if let Measure::RoomsAvailable { room_type }
        | Measure::RoomsClosed { room_type }
        | Measure::RoomRevenue { group: Breakdown::RoomType { room_type } }
        | Measure::RoomsSold { group: Breakdown::RoomType { room_type } }
        | Measure::RoomsWithoutPrice { group: Breakdown::RoomType { room_type } }
        | Measure::Guests { group: Breakdown::RoomType { room_type } }
        | Measure::Arrivals { group: Breakdown::RoomType { room_type } }
        | Measure::Correction { group: Breakdown::RoomType { room_type }, .. } = &mut measure
        {
            visit(&mut room_type.0);
        }
        figures.add(measure, amount);
    }
}

fn each_id(record: &mut TransferredRecord, visit: &mut dyn FnMut(&mut u128)) {
    match record {
        TransferredRecord::Company(company) => {
            for plan in &mut company.details.rate_plans {
                visit(&mut plan.0);
            }
        }
        TransferredRecord::Block(block) => {
            for rooms in &mut block.details.rooms {
                visit(&mut rooms.room_type.0);
                visit(&mut rooms.rate_plan.0);
            }
        }
        TransferredRecord::Reservation(moved) => {
            let reservation = &mut moved.reservation;
            for stay in reservation.origin.portal.iter_mut().flat_map(|portal| &mut portal.stays) {
                visit(&mut stay.room_type.0);
                visit(&mut stay.rate_plan.0);
            }
            let stays = reservation.stays.iter_mut().chain(&mut reservation.cancelled_stays);
            for night in stays.flat_map(|stay| &mut stay.nights) {
                visit(&mut night.room_type.0);
                visit(&mut night.rate_plan.0);
                for room_type in night.upgrade.iter_mut().chain(&mut night.block_type) {
                    visit(&mut room_type.0);
                }
                if let Some(room) = &mut night.room {
                    visit(&mut room.0);
                }
            }
        }
        TransferredRecord::Books(part) => match &mut **part {
            TransferredBooks::Header(header) => {
                for (room_type, _) in &mut header.rooms_before {
                    visit(&mut room_type.0);
                }
            }
            TransferredBooks::PastDay(_, figures) => each_id_in(figures, visit),
            TransferredBooks::Rows(_, rows) => {
                for row in rows {
                    each_id_in(&mut row.figures, visit);
                    each_id_in(&mut row.opening, visit);
                }
            }
            // Its link stays as it was sealed.
            TransferredBooks::Day(day) => each_id_in(&mut day.figures, visit),
        },
        TransferredRecord::Guest(_)
        | TransferredRecord::AccountEntry(_)
        | TransferredRecord::Sale(_)
        | TransferredRecord::CashEntry(_) => {}
    }
}
