//! Lists, creates and changes hotels, for imports, REST and the desk.

use contracts::reservations::{
    AddRoomType, GetManagedHotel, ManagedHotel, Precondition, PreviewTaxes, PutHotel, Refusal, TaxPreview,
};
use domain::input::{HotelInput, ImportLine, RoomTypeInput};
use domain::{Hotel, HotelId, RoomId, RoomTypeId};
use group::{Call, Client, Failure, Partial, Replayed};
use input::Faults;
use protocol::{Contract, Slot, Variant};

/// How often an import reads and writes a hotel, if others change it in between.
const ATTEMPTS: usize = 5;
/// The same for a change. Of simultaneous ones, at least one succeeds in each round.
const CHANGE_ATTEMPTS: usize = 200;

/// Sends a query for a list that covers the hotels that the caller's token names, to the shards of these hotels only.
///
/// # Errors
/// Those of [`Client::call_shards_of`].
pub async fn list_for_staff<M: Variant>(
    client: &Client,
    call: &Call,
    request: M,
) -> Result<Partial<M::Reply>, Failure<<M::Contract as Contract>::Refusal>> {
    // This only chooses the shards, which verify the token.
    let caller = call.token.as_deref().and_then(token::unverified_principal);
    let Some(caller) = caller.filter(|caller| !contracts::names_all_hotels(caller)) else {
        return client.call_available_shards(call, request).await;
    };
    let mut slots: Vec<Slot> = contracts::staff_roles(&caller).map(|(hotel, _)| hotel.slot()).collect();
    if slots.is_empty() {
        // Any shard decides between an empty list and a refusal.
        slots.push(Slot::default());
    }
    client.call_shards_of(call, &slots, request).await
}

/// Why a hotel was not stored.
#[derive(Debug, derive_more::From)]
pub enum Rejected {
    Invalid(Faults),
    Failed(Failure<Refusal>),
}

/// A hotel as it is to be.
pub struct Edit {
    pub input: HotelInput,
    /// Those that were found while it was read.
    pub faults: Faults,
    /// Numbered rooms to add, each with the position of its room type in `input`.
    pub rooms: Vec<(String, usize)>,
    pub removed_rooms: Vec<RoomId>,
}

impl From<HotelInput> for Edit {
    fn from(input: HotelInput) -> Self {
        Self { input, faults: Faults::default(), rooms: Vec::new(), removed_rooms: Vec::new() }
    }
}

/// Creates a hotel, or replaces the `stored` one if it still has that version.
///
/// # Errors
/// All faults of the input; [`Refusal::ReferenceTaken`]; [`Refusal::Changed`].
pub async fn save(
    client: &Client,
    call: &Call,
    stored: Option<&ManagedHotel>,
    edit: Edit,
) -> Result<ManagedHotel, Rejected> {
    let hotel = edit.input.resolve(stored.map(|stored| &stored.hotel), edit.faults)?;
    let room = |(number, at): (String, usize)| Some((number, hotel.room_types.get(at)?.id));
    let rooms = edit.rooms.into_iter().filter_map(room).collect();
    let request = PutHotel { hotel, expect: precondition(stored), rooms, removed_rooms: edit.removed_rooms };
    Ok(client.call(call, request).await?)
}

/// The hotel as [`save`] would store it, and the reservations that would get other taxes.
///
/// # Errors
/// All faults of the input.
pub async fn preview(
    client: &Client,
    call: &Call,
    stored: &Hotel,
    edit: &Edit,
) -> Result<(Hotel, TaxPreview), Rejected> {
    let hotel = edit.input.clone().resolve(Some(stored), edit.faults.clone())?;
    if !hotel.changes_taxes_of(stored) {
        return Ok((hotel, TaxPreview::default()));
    }
    let preview = client.call(call, PreviewTaxes { hotel: Box::new(hotel.clone()) }).await?;
    Ok((hotel, preview))
}

/// Changes a hotel. `edit` is applied to the stored one, and again if another change comes in between, unless the hotel must have the
/// version `expect`.
///
/// # Errors
/// That of `edit`; those of [`save`].
pub async fn change<E>(
    client: &Client,
    call: &Call,
    (hotel, expect): (HotelId, Option<u32>),
    mut edit: impl FnMut(&ManagedHotel) -> Result<Edit, E>,
) -> Result<Result<ManagedHotel, Rejected>, E> {
    for _ in 0..CHANGE_ATTEMPTS {
        let current = match client.call(call, GetManagedHotel { hotel }).await {
            Ok(current) => current,
            Err(failure) => return Ok(Err(failure.into())),
        };
        let edit = edit(&current)?;
        let stored = ManagedHotel { version: expect.unwrap_or(current.version), ..current };
        match save(client, call, Some(&stored), edit).await {
            Err(Rejected::Failed(Failure::Refused(Refusal::Changed))) if expect.is_none() => {}
            result => return Ok(result),
        }
    }
    Ok(Err(Failure::Refused(Refusal::Changed).into()))
}

/// The reply to an earlier [`change`] under the call's idempotency key, if there is one. The retry of an addition needs it, because it
/// finds its own entry in the way.
///
/// # Errors
/// When the hotel cannot be read, or the key was used for another request.
pub async fn first_reply(
    client: &Client,
    call: &Call,
    hotel: HotelId,
) -> Result<Option<ManagedHotel>, Failure<Refusal>> {
    if call.key.is_none() {
        return Ok(None);
    }
    let hotel = client.call(call, GetManagedHotel { hotel }).await?.hotel;
    // Each attempt of the earlier call has a key of its own. No hotel has the version 0, so nothing is written.
    for _ in 0..CHANGE_ATTEMPTS {
        let replayed = Replayed::default();
        let probe = PutHotel::new(hotel.clone(), Precondition::Version(0));
        match client.call(&Call { replayed: Some(replayed.clone()), ..call.clone() }, probe).await {
            Ok(reply) => {
                call.mark_replayed();
                return Ok(Some(reply));
            }
            Err(Failure::Refused(Refusal::Changed)) if replayed.get() => {}
            Err(Failure::Refused(_)) => break,
            Err(failure) => return Err(failure),
        }
    }
    Ok(None)
}

/// Adds a room type, and returns the hotel with the new id. `expect` is the version that the hotel must have.
///
/// # Errors
/// `faults` and the other faults of the room type, with paths below `/room_types/0`.
pub async fn add_room_type(
    client: &Client,
    call: &Call,
    stored: &ManagedHotel,
    (new, faults): (RoomTypeInput, Faults),
    expect: Option<u32>,
) -> Result<(ManagedHotel, Option<RoomTypeId>), Rejected> {
    // Alone, so that a retry sends the same command.
    let alone = HotelInput { room_types: vec![new], ..HotelInput::of(&stored.hotel) };
    let room_type = alone.resolve(None, faults)?.room_types.remove(0);
    let key = (room_type.name.clone(), room_type.active);
    let changed = client.call(call, AddRoomType { hotel: stored.hotel.id, room_type, expect }).await?;
    // The turn decides on the id. The latest of this name is the first one.
    let added = changed.hotel.room_types.iter().find(|known| (&known.name, known.active) == (&key.0, key.1));
    let id = added.map(|added| added.id);
    Ok((changed, id))
}

/// The effect of an import on a hotel.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Imported {
    Created,
    Updated,
    Unchanged,
}

/// Creates or updates a hotel. A line keeps some stored settings, so it is written only over the version that they were read from.
///
/// # Errors
/// The faults of the line that depend on the stored hotel.
pub async fn import(client: &Client, call: &Call, line: &ImportLine) -> Result<Imported, Rejected> {
    for _ in 0..ATTEMPTS {
        let stored = match client.call(call, GetManagedHotel { hotel: line.input.hotel.id }).await {
            Err(Failure::Refused(Refusal::NoSuchHotel)) => None,
            reply => Some(reply?),
        };
        let hotel = line.applied_to(stored.as_ref().map(|stored| &stored.hotel))?;
        let put = PutHotel::new(hotel, precondition(stored.as_ref()));
        return match (client.call(call, put).await, stored) {
            (Ok(_), None) => Ok(Imported::Created),
            (Ok(new), Some(old)) if new.version == old.version => Ok(Imported::Unchanged),
            (Ok(_), Some(_)) => Ok(Imported::Updated),
            (Err(Failure::Refused(Refusal::Changed | Refusal::ReferenceTaken)), _) => continue,
            (Err(failure), _) => Err(failure.into()),
        };
    }
    Err(Failure::Refused(Refusal::Changed).into())
}

fn precondition(stored: Option<&ManagedHotel>) -> Precondition {
    stored.map_or(Precondition::Absent, |stored| Precondition::Version(stored.version))
}
