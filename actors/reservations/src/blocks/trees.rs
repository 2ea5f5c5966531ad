//! The trees and indexes of `blocks`: key, value and meaning.

use domain::{BlockId, CompanyId, HotelId, ReservationId};
use group::{Counter, Index};
use protocol::Timestamp;

use crate::records::{BLOCKS, RESERVATIONS};

group::trees!(
    /// The blocks of a hotel by the time of their last change.
    pub(crate) const BLOCKS_BY_CHANGE: Index<(HotelId, Timestamp, domain::BlockId)> =
        Index::new(159, "blocks by change", &BLOCKS.keys(|id, block| [(block.hotel, block.updated_at, *id)]))
            .finished();

    /// The blocks of a hotel by their codes.
    pub(crate) const BLOCK_CODES: Index<(HotelId, String), domain::BlockId> = Index::new(
        157,
        "codes of blocks",
        &BLOCKS.entries(|id, block| [((block.hotel, block.code.clone()), *id)]),
    )
    .finished();

    /// A block's pick-ups, including holds until they end.
    pub(crate) const BY_BLOCK: Index<(BlockId, ReservationId)> = Index::new(
        158,
        "reservations by block",
        &RESERVATIONS.keys(|id, reservation| {
            let block = reservation.origin.block?;
            (reservation.was_confirmed() || reservation.status().takes_rooms()).then_some((block, *id))
        }),
    )
    .finished();

    /// A block's pick-ups that take rooms, by each of their [guest's hashes](crate::blocks::guest_limit::hashes).
    pub(crate) const BY_BLOCK_GUEST: Index<(BlockId, u64, ReservationId)> = Index::new(
        225,
        "pick-ups by guest",
        &RESERVATIONS.keys(|_, reservation| crate::blocks::guest_limit::keys(reservation)),
    )
    .finished();

    /// The charges of a block's pick-ups that go to a company, in minor units.
    pub(crate) const BILLED_BY_BLOCK: Counter<(BlockId, CompanyId)> = Index::counter(
        226,
        "charges of organisers",
        &RESERVATIONS.entries(|_, reservation| crate::blocks::prices::billed(reservation)),
    );
);
