//! Adds the records of an export to a hotel, with their ids.

use contracts::reservations::InvalidField::{RecordChanged, RecordConflict, RecordOutOfOrder};
use contracts::reservations::{
    BankAccount, Block, Company, GuestRecord, ImportRecords, Imported, InvalidField, MOVED_RECORDS_MAX,
    NUMBERED_ROOMS_MAX, Night, Payer, Refusal, Reservation, Room, Sale, TransferredCashEntry,
    TransferredEntry, TransferredRecord, TransferredReservation,
};
use contracts::{scope, staff_may};
use domain::{CompanyId, Date, Hotel, HotelId, InvoiceId, RoomTypeId};
use protocol::Slot;

use super::names::Names;
use super::{check, journal};
use crate::booking::external;
use crate::booking::indexes::BY_EXTERNAL_ID;
use crate::frame::zone;
use crate::guests::trees::GUESTS;
use crate::invoices::import_entry;
use crate::records::{ACCOUNT_ENTRIES, BLOCKS, COMPANIES, HOTELS, RESERVATIONS, ROOMS};
use crate::{Turn, blocks, companies, guests};

/// A record can refer to an earlier one in the same request, so each is written before the next is checked. A
/// refusal discards all writes.
#[group::handler]
fn import_records(turn: &mut Turn<'_>, request: ImportRecords) -> Result<Imported, Refusal> {
    let ImportRecords { hotel, originals } = request;
    let hotel = turn.get(&HOTELS, &hotel).ok_or(Refusal::NoSuchHotel)?.hotel;
    if originals.len() > MOVED_RECORDS_MAX {
        return Err(Refusal::Invalid(InvalidField::TooManyReservations { max: MOVED_RECORDS_MAX as u32 }));
    }
    let rooms = turn.scan(&ROOMS, &(hotel.id,), NUMBERED_ROOMS_MAX);
    let rooms: Vec<Room> = rooms.into_iter().map(|(_, room)| room).collect();
    let names = Names::new(&hotel, &rooms);
    let importer = Importer {
        neighbours: neighbours(turn, hotel.id),
        server_date: hotel.times.business_date(&zone::in_turn(turn, &hotel.time_zone), turn.now()),
        hotel,
    };
    let mut imported = Imported { created: 0, updated: 0, unchanged: 0 };
    for (index, original) in (0..).zip(originals) {
        let is_new = match names.resolve(original) {
            TransferredRecord::Books(part) => journal::import::insert(turn, &importer.hotel, *part),
            TransferredRecord::Company(company) => importer.company(turn, *company),
            TransferredRecord::Guest(record) => importer.guest(turn, *record),
            TransferredRecord::Block(block) => importer.block(turn, *block),
            TransferredRecord::Reservation(moved) => importer.reservation(turn, *moved),
            TransferredRecord::AccountEntry(moved) => importer.entry(turn, *moved),
            TransferredRecord::CashEntry(moved) => importer.cash_entry(turn, *moved),
            TransferredRecord::Sale(sale) => importer.sale(turn, &sale),
        };
        if is_new.map_err(|why| Refusal::InvalidItem { index, why })? {
            imported.created += 1;
        } else {
            imported.unchanged += 1;
        }
    }
    Ok(imported)
}

/// The other hotels in the same slot. Company accounts and guests' reservations are keyed by id alone, so a
/// hotel that imported the id of a neighbour's record could read them.
fn neighbours(turn: &Turn<'_>, hotel: HotelId) -> Vec<HotelId> {
    let mut neighbours = Vec::new();
    let mut after = HotelId(hotel.slot().prefix(0));
    while let Some((next, _)) = turn.scan_after(&HOTELS, &(), &after, 1).pop()
        && next.slot() == hotel.slot()
    {
        neighbours.extend((next != hotel).then_some(next));
        after = next;
    }
    neighbours
}

/// Each method that imports a record returns whether the record was new.
struct Importer {
    hotel: Hotel,
    neighbours: Vec<HotelId>,
    /// The business date by the server's clock. A hotel with a test clock can return to this date.
    server_date: Date,
}

impl Importer {
    fn company(&self, turn: &mut Turn<'_>, company: Company) -> Result<bool, InvalidField> {
        self.require_own(company.hotel, company.id.slot())?;
        if turn.has(&COMPANIES, &(company.hotel, company.id)) {
            return Ok(false);
        }
        let is_of_neighbour = self.neighbours.iter().any(|other| turn.has(&COMPANIES, &(*other, company.id)));
        require(!is_of_neighbour, RecordConflict)?;
        require(check::is_company(&company), RecordChanged)?;
        companies::edit::import(turn, company).map(|()| true).map_err(|_| RecordConflict)
    }

    fn guest(&self, turn: &mut Turn<'_>, record: GuestRecord) -> Result<bool, InvalidField> {
        self.require_own(record.hotel, record.id.slot())?;
        if guests::find(turn, record.hotel, record.id).is_some() {
            return Ok(false);
        }
        let is_of_neighbour = self.neighbours.iter().any(|other| turn.has(&GUESTS, &(*other, record.id)));
        require(!is_of_neighbour, RecordConflict)?;
        require(check::is_guest(&record), RecordChanged)?;
        guests::import::insert(turn, record).map(|()| true)
    }

    fn block(&self, turn: &mut Turn<'_>, block: Block) -> Result<bool, InvalidField> {
        self.require_own(block.hotel, block.id.slot())?;
        if let Some(known) = turn.get(&BLOCKS, &block.id) {
            return require(known.hotel == block.hotel, RecordConflict).map(|()| false);
        }
        require(check::is_block(&block), RecordChanged)?;
        let has_types = block.details.rooms.iter().all(|rooms| self.has_room_type(rooms.room_type));
        require(has_types, InvalidField::UnknownRoomType)?;
        require(block.details.company.is_none_or(|id| self.has_company(turn, id)), RecordOutOfOrder)?;
        let imported = blocks::edit::import(turn, &self.hotel, block, self.server_date);
        imported
            .map(|()| true)
            .map_err(|why| if let Refusal::Invalid(why) = why { why } else { RecordChanged })
    }

    fn reservation(
        &self,
        turn: &mut Turn<'_>,
        mut moved: TransferredReservation,
    ) -> Result<bool, InvalidField> {
        let new = &mut moved.reservation;
        let hotel = self.hotel.id;
        self.require_own(new.hotel, new.id.slot())?;
        if let Some(known) = turn.get(&RESERVATIONS, &new.id) {
            return require(known.hotel == hotel, RecordConflict).map(|()| false);
        }
        // Its portal has already delivered it to this server.
        if new.origin.source.external_id().is_some()
            && turn.has(&BY_EXTERNAL_ID, &external::key(hotel, &new.origin.source))
        {
            return Ok(false);
        }
        require(!journal::import::is_incomplete(turn, hotel), RecordOutOfOrder)?;
        super::detach(new);
        require(check::is_reservation(new) && turn.time_zone(&new.time_zone).is_some(), RecordChanged)?;
        let is_over = new.taken_nights().all(|night| night.date < self.server_date);
        require(is_over || new.currency == self.hotel.currency, RecordChanged)?;
        self.check_references(turn, new)?;
        let stays = new.stays.iter_mut().chain(&mut new.cancelled_stays);
        for night in stays.flat_map(|stay| &mut stay.nights) {
            night.room = night.room.filter(|room| turn.has(&ROOMS, &(hotel, *room)));
        }
        // Use placeholder ids until the documents are imported, so that none can refer to another
        // reservation's invoice.
        for invoiced in &mut new.billing.invoices {
            for document in std::iter::once(&mut invoiced.invoice).chain(&mut invoiced.credit_note) {
                document.id = InvoiceId(turn.fresh_id(hotel.slot()));
            }
        }
        // Guests pay into this account, so only a caller who may change bank details can import it.
        if let Some(deposit) = new.terms.deposit.as_deref_mut()
            && deposit.account.is_some()
            && !staff_may(turn.caller(), hotel, scope::BANK_DETAILS_WRITE)
        {
            deposit.account = BankAccount::of(&self.hotel);
        }
        super::payments::send(turn, new, &self.hotel);
        external::transferred::insert(turn, moved, self.server_date).map(|()| true)
    }

    fn check_references(&self, turn: &Turn<'_>, new: &Reservation) -> Result<(), InvalidField> {
        let has_types =
            |night: &Night| self.has_room_type(night.room_type) && self.has_room_type(night.occupied_type());
        let mut nights = new.all_stays().flat_map(|(stay, _)| &stay.nights);
        require(nights.all(has_types), InvalidField::UnknownRoomType)?;
        let routing = new.folio.routing;
        let payers = new.folio.balances().into_keys().filter_map(Payer::company);
        let named = [new.billing.company, new.portal(), routing.rooms.company(), routing.others.company()]
            .into_iter()
            .flatten();
        let has_block = |id| turn.get(&BLOCKS, &id).is_some_and(|block| block.hotel == new.hotel);
        let has_all = payers.chain(named).all(|id| self.has_company(turn, id))
            && new.origin.block.is_none_or(has_block);
        require(has_all, RecordOutOfOrder)
    }

    fn entry(&self, turn: &mut Turn<'_>, moved: TransferredEntry) -> Result<bool, InvalidField> {
        let entry = &moved.entry;
        require(self.has_company(turn, entry.company), RecordOutOfOrder)?;
        if let Some(known) = turn.get(&ACCOUNT_ENTRIES, &(entry.company, entry.number)) {
            // If the entries differ, staff have posted to the account during the import.
            let is_same =
                (known.date, known.amount, known.document()) == (entry.date, entry.amount, entry.document());
            return require(is_same, RecordConflict).map(|()| false);
        }
        require(check::is_entry(&moved), RecordChanged)?;
        import_entry::insert(turn, &self.hotel, moved).map(|()| true)
    }

    fn cash_entry(&self, turn: &mut Turn<'_>, moved: TransferredCashEntry) -> Result<bool, InvalidField> {
        require(moved.entry.hotel == self.hotel.id, RecordConflict)?;
        require(!journal::import::is_incomplete(turn, self.hotel.id), RecordOutOfOrder)?;
        require(check::is_cash_entry(&moved.entry), RecordChanged)?;
        crate::books::cash_book::transferred::insert(turn, moved)
    }

    fn sale(&self, turn: &mut Turn<'_>, sale: &Sale) -> Result<bool, InvalidField> {
        require(sale.hotel == self.hotel.id, RecordConflict)?;
        require(!journal::import::is_incomplete(turn, self.hotel.id), RecordOutOfOrder)?;
        require(check::is_sale(sale), RecordChanged)?;
        crate::books::sales::import(turn, sale)
    }

    fn require_own(&self, hotel: HotelId, slot: Slot) -> Result<(), InvalidField> {
        require(hotel == self.hotel.id && slot == hotel.slot(), RecordConflict)
    }

    fn has_company(&self, turn: &Turn<'_>, id: CompanyId) -> bool {
        turn.has(&COMPANIES, &(self.hotel.id, id))
    }

    fn has_room_type(&self, id: RoomTypeId) -> bool {
        self.hotel.room_types.iter().any(|known| known.id == id)
    }
}

pub(super) fn require(is_valid: bool, why: InvalidField) -> Result<(), InvalidField> {
    is_valid.ok_or(why)
}
