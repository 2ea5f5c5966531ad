//! Staff moves charges between the booker, the guests of the rooms and a company.

use contracts::reservations::{
    Command, CompanyPays, FolioItem, MoveLines, PaidBy, Payer, Reply, Reservation, Routing, SetCompany,
    SetRouting, State,
};
use reservations::Reservations;

use crate::Violation;
use crate::workload::corrections::money_left;
use crate::workload::fixtures::receptionist;
use crate::world::World;

impl World {
    /// A confirmed reservation, if one of a few is.
    pub fn some_confirmed(&mut self) -> Result<Option<Reservation>, Violation> {
        for _ in 0..3 {
            let Some((id, _)) = self.some_reservation() else { break };
            let found = self.reservation(id)?;
            if found.state == State::Confirmed {
                return Ok(Some(found));
            }
        }
        Ok(None)
    }

    /// The booker, a guest with lines, or nobody in particular.
    pub fn some_paying_guest(&mut self, found: &Reservation) -> Option<Payer> {
        let payers: Vec<_> = found.totals_by_payer().into_keys().collect();
        self.rng.pick(&payers).copied().filter(|_| self.rng.chance(50))
    }

    /// Staff gives charges other payers. That changes neither the charges nor the money, and refunds nothing.
    pub fn split_bill(&mut self) -> Result<(), Violation> {
        let Some(found) = self.some_confirmed()? else { return Ok(()) };
        let (reservation, expect) = (found.id, Some(found.version));
        let company = self.known.companies.get(&found.hotel).copied();
        let command: Command = match self.rng.below(5) {
            0 | 1 => {
                let guest = Payer::Guest(found.stays[self.rng.below(found.stays.len())].number);
                let payer = [Payer::Booker, guest, company.map_or(guest, Payer::Company)][self.rng.below(3)];
                let lines = found.movable_lines().map(|(number, _)| number);
                let lines = lines.filter(|_| self.rng.chance(50)).collect();
                MoveLines { reservation, lines, payer, expect }.into()
            }
            2 | 3 => {
                let all = [PaidBy::Booker, PaidBy::Guests, company.map_or(PaidBy::Guests, PaidBy::Company)];
                let routing = Routing { rooms: all[self.rng.below(3)], others: all[self.rng.below(3)] };
                SetRouting { reservation, routing, moves_lines: self.rng.chance(70), expect }.into()
            }
            _ => {
                let company = company.filter(|_| found.billing.company.is_none() || self.rng.chance(50));
                let pays = CompanyPays::ALL.get(self.rng.below(4)).copied();
                SetCompany { reservation, company, pays, expect }.into()
            }
        };
        let reply = self.send::<Reservations>(&receptionist(found.hotel), command)?;
        let Ok(Reply::Reservation(moved)) = reply else { return Ok(()) };
        let sums = |of: &Reservation| {
            (of.folio.sum(FolioItem::is_charge), of.folio.sum(FolioItem::is_money), money_left(of))
        };
        if sums(&found) != sums(&moved) {
            return Err(format!(
                "{reservation}: a move has changed {:?} to {:?}",
                sums(&found),
                sums(&moved)
            ));
        }
        if self.rng.chance(50) { self.record_payment(reservation) } else { Ok(()) }
    }
}

/// Whether anybody besides the booker has ever had a line.
pub fn has_other_payers(reservation: &Reservation) -> bool {
    reservation.folio.lines.iter().any(|line| line.payer != Payer::Booker)
}
