//! Dispatches each query to its module. Each query reads one consistent state.

use contracts::reservations::{Answer, PreviewCheckOut, Query, Refusal};
use group::View;
use protocol::Principal;

use crate::blocks::queries as blocks;
use crate::booking::bank::reconciliation;
use crate::booking::lists::{
    day_list, deadlines, filtered, folio_lines, lookup, missing_invoices, of_guest, pages,
};
use crate::booking::sale::enquiries;
use crate::booking::stay::departure;
use crate::booking::{external, offers, privacy, queries, register};
use crate::inventory::calendar_queries;
use crate::state::RECONCILED;
use crate::{Reservations, books, clock, companies, feeds, hotel, invoices, reports, rooms, test_clock};

pub(crate) fn dispatch(
    service: &Reservations,
    view: &View<'_>,
    caller: &Principal,
    query: Query,
) -> Result<Answer, Refusal> {
    Ok(match query {
        Query::GetRehearsal(_) => crate::going_live::rehearsal(view).into(),
        Query::GetHotel(request) => hotel::queries::get_hotel(view, &request)?.into(),
        Query::GetManagedHotel(request) => hotel::queries::get_managed_hotel(view, caller, &request)?.into(),
        Query::GetDeskHotel(request) => hotel::queries::get_desk_hotel(view, caller, request.hotel)?.into(),
        Query::ListHotelSummaries(request) => hotel::queries::list_summaries(view, caller, &request).into(),
        Query::ListManagedHotels(request) => {
            hotel::queries::list_managed_hotels(view, caller, &request).into()
        }
        Query::PreviewTaxes(request) => {
            crate::booking::tax_change::preview(view, caller, &request.hotel)?.into()
        }
        Query::GetTaxProgress(request) => {
            crate::booking::tax_change::progress(view, caller, request.hotel)?.into()
        }
        Query::GetOffers(request) => offers::get_offers(view, caller, &request)?.into(),
        Query::GetAri(request) => offers::ari::get_ari(view, caller, &request)?.into(),
        Query::GetReservation(request) => queries::visible(view, caller, request.reservation)?.into(),
        Query::GetReservations(request) => queries::get_reservations(view, caller, &request).into(),
        Query::GetReservationByLink(request) => {
            queries::get_reservation_by_link(service, view, &request)?.into()
        }
        Query::ListReservations(request) => pages::list_reservations(view, caller, &request)?.into(),
        Query::ListMissingInvoices(request) => missing_invoices::list(view, caller, &request)?.into(),
        Query::ListDeadlines(request) => deadlines::list(view, caller, &request)?.into(),
        Query::GetRegistrations(request) => {
            register::queries::get_registrations(view, caller, &request)?.into()
        }
        Query::GetRegistrationForms(request) => register::queries::get_forms(view, caller, &request)?.into(),
        Query::ListRegister(request) => register::queries::list_register(view, caller, &request)?.into(),
        Query::FindRegistered(request) => register::search::find(view, caller, &request)?.into(),
        Query::GetPayable(request) => queries::get_payable(view, caller, &request)?.into(),
        Query::GetCalendar(request) => calendar_queries::get_calendar(view, caller, &request)?.into(),
        Query::GetDayList(request) => day_list::get_day_list(view, caller, &request)?.into(),
        Query::GetFolioLine(request) => {
            crate::booking::dues::postings::get_line(view, caller, &request)?.into()
        }
        Query::GetMinibar(request) => crate::booking::dues::minibar::get(view, caller, &request)?.into(),
        Query::ListHeadCounts(request) => rooms::head_counts::list(view, caller, &request)?.into(),
        Query::GetEmergencyList(request) => reports::emergency_list::get(view, caller, &request)?.into(),
        Query::GetDay(request) => reports::night_audit::get_day(view, caller, &request)?.into(),
        Query::ListDoorAccess(request) => crate::reports::door_access::list(view, caller, &request)?.into(),
        Query::ListStays(request) => day_list::list_stays(view, caller, &request)?.into(),
        Query::ListPaymentRequests(request) => {
            day_list::list_payment_requests(view, caller, &request)?.into()
        }
        Query::GetGuestContact(request) => queries::get_guest_contact(view, caller, &request)?.into(),
        Query::GetReconciledUntil(_) => {
            view.get(&RECONCILED, &0).unwrap_or_default().reply(view.generation()).into()
        }
        Query::GetBookingStates(request) => reconciliation::booking_states(view, &request).into(),
        Query::CompareCaptured(request) => reconciliation::compare_captured(view, &request).into(),
        Query::ListPaid(request) => reconciliation::list_paid(view, &request).into(),
        Query::GetReceiptDetails(request) => queries::get_receipt_details(view, &request)?.into(),
        Query::GetTestClock(request) => test_clock::queries::get_test_clock(view, caller, &request)?.into(),
        Query::ListTestClocks(request) => {
            test_clock::queries::list_test_clocks(view, caller, &request).into()
        }
        Query::GetHotelTime(request) => clock::now_in(view, request.hotel).into(),
        Query::PreviewChange(request) => queries::preview_change(view, caller, request)?.into(),
        Query::PreviewPrice(request) => queries::preview_price(view, caller, request)?.into(),
        Query::PreviewCheckOut(PreviewCheckOut { check_out: request }) => {
            departure::preview(view, caller, queries::visible(view, caller, request.reservation)?, &request)?
                .into()
        }
        Query::PreviewCancelRoom(request) => {
            queries::preview_cancel_room(view, caller, &request.cancel)?.into()
        }
        Query::AwaitPaymentApplied(request) => queries::is_applied(view, caller, request).into(),
        Query::FindBooking(request) => queries::find_booking(view, &request).into(),
        Query::ListHotelReservations(request) => filtered::list(view, caller, &request)?.into(),
        Query::GetCalendarVersion(request) => calendar_queries::get_version(view, caller, &request)?.into(),
        Query::ListCalendarChanges(request) => calendar_queries::list_changes(view, caller, &request)?.into(),
        Query::FindGuestReservations(request) => privacy::queries::find_reservations(view, &request).into(),
        Query::FindGuestRecords(request) => privacy::queries::find_records(view, &request).into(),
        Query::ListPastRetention(request) => privacy::queries::list_past_retention(view, &request).into(),
        Query::GetRooms(request) => rooms::queries::get_rooms(view, caller, &request)?.into(),
        Query::ListRooms(request) => rooms::queries::list_rooms(view, caller, &request)?.into(),
        Query::GetTapeChart(request) => rooms::chart::get(view, caller, &request)?.into(),
        Query::GetChartRows(request) => rooms::chart::get_rows(view, caller, &request)?.into(),
        Query::GetChartChanges(request) => crate::rooms::chart_updates::get(view, caller, &request)?.into(),
        Query::GetCashDay(request) => books::cash_book::queries::get_day(view, caller, &request)?.into(),
        Query::GetSale(request) => books::sales::get(view, caller, &request)?.into(),
        Query::ListChangedSales(request) => books::sales::list_changed(view, caller, &request)?.into(),
        Query::ListSales(request) => books::sales::list(view, caller, &request)?.into(),
        Query::GetJournal(request) => books::queries::get_journal(view, caller, &request)?.into(),
        Query::ListClosedDays(request) => books::queries::list_closed_days(view, caller, &request)?.into(),
        Query::GetBalances(request) => books::queries::get_balances(view, caller, &request)?.into(),
        Query::GetReport(request) => reports::get_report(view, caller, &request)?.into(),
        Query::GetNightAudit(request) => {
            reports::night_audit::get_night_audit(view, caller, &request)?.into()
        }
        Query::ExportRecords(request) => crate::transfer::export::list(view, caller, &request)?.into(),
        Query::PreviewRecording(request) => external::preview(view, caller, &request.record)?.into(),
        Query::PreviewChannelBookings(request) => {
            external::channel::recognise::preview(view, &request).into()
        }
        Query::GetChannelReservation(request) => external::channel::get(view, caller, &request)?.into(),
        Query::ListFolioLines(request) => folio_lines::list(view, caller, &request)?.into(),
        Query::GetInvoice(request) => invoices::queries::get_invoice(view, caller, &request)?.into(),
        Query::ListAccountEntries(request) => books::debtors::list_entries(view, caller, &request)?.into(),
        Query::ListAdjustments(request) => books::adjustments::list(view, caller, &request)?.into(),
        Query::GetDayChain(request) => books::queries::get_day_chain(view, caller, &request)?.into(),
        Query::ListInvoiceOriginals(request) => {
            invoices::queries::list_originals(view, caller, &request)?.into()
        }
        Query::ListInvoices(request) => invoices::queries::list_of_hotel(view, caller, &request)?.into(),
        Query::ListReservationInvoices(request) => {
            invoices::queries::list_of_reservation(view, caller, &request)?.into()
        }
        Query::GetGuest(request) => of_guest::get_guest(view, caller, request.hotel, request.guest)?.into(),
        Query::ListChangedGuests(request) => crate::guests::changed::list(view, caller, &request)?.into(),
        Query::ListGuests(request) => lookup::list_guests(view, caller, &request)?.into(),
        Query::ListGuestReservations(request) => of_guest::list(view, caller, &request)?.into(),
        Query::GetBlock(request) => blocks::get(view, caller, &request)?.into(),
        Query::GetBlockExposure(request) => crate::blocks::prices::exposure(view, caller, &request)?.into(),
        Query::ListChangedBlocks(request) => blocks::list_changed(view, caller, &request)?.into(),
        Query::ListBlocks(request) => blocks::list(view, caller, &request)?.into(),
        Query::ListBlockReservations(request) => blocks::list_reservations(view, caller, &request)?.into(),
        Query::GetBlockedRooms(request) => blocks::blocked_rooms(view, caller, &request)?.into(),
        Query::GetBlockInvitation(request) => blocks::invitation(view, &request)?.into(),
        Query::PriceRoomingList(request) => offers::rooming_list::price(view, caller, request)?.into(),
        Query::GetCompany(request) => companies::queries::get(view, caller, &request)?.into(),
        Query::ListCompanies(request) => companies::queries::list(view, caller, &request)?.into(),
        Query::GetAccount(request) => companies::queries::get_account(view, caller, &request)?.into(),
        Query::GetAccountEntry(request) => companies::queries::get_entry(view, caller, &request)?.into(),
        Query::GetReceivables(request) => companies::queries::get_receivables(view, caller, &request)?.into(),
        Query::GetStatement(request) => companies::statement::get_statement(view, caller, &request)?.into(),
        Query::GetCommission(request) => companies::statement::get_commission(view, caller, &request)?.into(),
        Query::GetFeedZone(request) => feeds::get_zone(view, &request)?.into(),
        Query::ListClosures(request) => feeds::list_closures(view, caller, &request)?.into(),
        Query::GetFeedKey(request) => feeds::outgoing::get_key(service, view, caller, &request)?.into(),
        Query::ListBusyPeriods(request) => {
            feeds::outgoing::list_busy_periods(service, view, &request)?.into()
        }
        Query::GetEnquiry(request) => enquiries::get(view, caller, &request)?.into(),
        Query::ListEnquiries(request) => enquiries::list(view, caller, &request)?.into(),
        Query::FindEnquiries(request) => enquiries::find(view, &request).into(),
        Query::ListNotes(request) => queries::list_notes(view, caller, &request)?.into(),
    })
}
