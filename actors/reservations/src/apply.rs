//! Passes each command to its transition.

use contracts::reservations::{AddRooms, Command, PutHotel, Refusal, Reply};
use group::Turn;
use protocol::Urgency;

use crate::booking::bank::{payment, reconciliation, start};
use crate::booking::dues::credit::within_rights;
use crate::booking::dues::{collect, minibar, postings};
use crate::booking::lost_booking;
use crate::booking::privacy::erase;
use crate::booking::sale::{book_for_guest, confirm_unpaid, hold, option};
use crate::booking::stay::{accept_review, arrival, assign_room, departure, undo};
use crate::booking::{
    cancel, change, expire, external, links, merge_guests, notes, register, settlements, update,
};
use crate::books::{cash_book, sales};
use crate::hotel::{put, reindex};
use crate::inventory::{ari_watch, calendar_history, set_calendar};
use crate::invoices::issue;
use crate::rooms::{edit, faults, outages};
use crate::{Reservations, companies, configure, feeds, guests, staff_messages, test_clock};

#[allow(clippy::unit_arg, reason = "requests without a result reply with the unit value")]
pub(crate) fn dispatch(turn: &mut Turn<'_, Reservations>, command: Command) -> Result<Reply, Refusal> {
    Ok(match command {
        Command::ImportHotels(request) => put::import(turn, request)?.into(),
        Command::StartPayment(request) => start::by_card(turn, request)?.into(),
        Command::MoveCredit(request) => start::with_credit(turn, &request)?.into(),
        Command::RecordPayment(request) => start::at_hotel(turn, &request)?.into(),
        Command::PaymentSucceeded(request) => payment::succeeded(turn, request).into(),
        Command::PaymentVoided(request) => crate::booking::bank::void::voided(turn, request).into(),
        Command::PaymentFailed(request) => payment::failed(turn, request).into(),
        Command::RefundChanged(request) => payment::refund_changed(turn, request).into(),
        Command::Hold(request) => hold::hold(turn, request)?.into(),
        Command::UpdateReservation(request) => update::update(turn, request)?.into(),
        Command::Cancel(request) => {
            within_rights(turn, request.reservation, |turn| cancel::cancel(turn, request))?.into()
        }
        Command::PutHotel(PutHotel { hotel, expect, rooms }) => {
            let stored = put::put(turn, hotel, expect)?;
            if !rooms.is_empty() {
                // Rooms come second, because they need their room types. If they are refused, the whole turn
                // is rolled back.
                edit::add(turn, AddRooms { hotel: stored.hotel.id, rooms })?;
            }
            stored.into()
        }
        Command::SetCalendar(request) => set_calendar::set_calendar(turn, request)?.into(),
        Command::WatchAri(request) => ari_watch::watch(turn, &request).into(),
        Command::CheckIn(request) => arrival::check_in(turn, request)?.into(),
        Command::CheckOut(request) => {
            within_rights(turn, request.reservation, |turn| departure::check_out(turn, &request))?.into()
        }
        Command::NoShow(request) => {
            within_rights(turn, request.reservation, |turn| arrival::no_show(turn, request))?.into()
        }
        Command::Undo(request) => undo::undo(turn, &request)?.into(),
        Command::SetBankMode(request) => crate::going_live::set_bank_mode(turn, request).into(),
        Command::BeginExport(request) => crate::hotel::export::begin(turn, &request)?.into(),
        Command::Reindex(_) => reindex::begin(turn).into(),
        Command::Configure(request) => configure::configure(turn, &request).into(),
        Command::PaymentAccepted(request) => payment::accepted(turn, request).into(),
        Command::AddRoomType(request) => put::add_room_type(turn, request)?.into(),
        Command::SendLink(request) => links::send_link(turn, request)?.into(),
        Command::RevokeLinks(request) => links::revoke_links(turn, request)?.into(),
        Command::ReconcilePayment(request) => reconciliation::reconcile_payment(turn, request).into(),
        Command::ReconcileRecoveryRecord(request) => {
            reconciliation::reconcile_recovery_record(turn, request.record).into()
        }
        Command::ResumeCharges(request) => reconciliation::resume_charges(turn, request).into(),
        Command::HoldLostRooms(request) => lost_booking::hold_rooms(turn, request).into(),
        Command::ResumeSales(request) => lost_booking::resume_sales(turn, request).into(),
        Command::ChargePostponed(request) => collect::postponed(turn, request).into(),
        Command::BeginPass(request) => reconciliation::begin_pass(turn, request).into(),
        Command::CreateTestClock(request) => test_clock::create(turn, request)?.into(),
        Command::AdvanceTestClock(request) => test_clock::advance(turn, request)?.into(),
        Command::DeleteTestClock(request) => test_clock::delete(turn, &request)?.into(),
        Command::BookForGuest(request) => book_for_guest::book_for_guest(turn, request)?.into(),
        Command::UndoCalendarChange(request) => calendar_history::undo(turn, &request)?.into(),
        Command::SendMessage(request) => staff_messages::send(turn, request)?.into(),
        Command::SendKeys(request) => crate::booking::keys::send(turn, request)?.into(),
        Command::MessageHandled(report) => staff_messages::handled(turn, report).into(),
        Command::AddNote(request) => notes::add_note(turn, request)?.into(),
        Command::MarkReconciled(request) => reconciliation::mark_reconciled(turn, request).into(),
        Command::ChangeStay(request) => {
            within_rights(turn, request.reservation, |turn| change::change_stay(turn, request))?.into()
        }
        Command::AddStays(request) => change::add_stays::add_stays(turn, request)?.into(),
        Command::MailLink(request) => links::mail_link(turn, request).into(),
        Command::ReviewStay(request) => accept_review::review_stay(turn, request)?.into(),
        Command::EraseGuest(request) => erase::erase_guest(turn, &request).into(),
        Command::EraseGuestRecord(request) => guests::erase::erase_record(turn, &request).into(),
        Command::Confirm(request) => confirm_unpaid::confirm_hold(turn, &request)?.into(),
        Command::SendEnquiry(request) => crate::booking::sale::enquiries::send(turn, request)?.into(),
        Command::DismissEnquiries(request) => {
            crate::booking::sale::enquiries::dismiss(turn, &request)?.into()
        }
        Command::EraseEnquiry(request) => crate::booking::sale::enquiries::erase(turn, &request).into(),
        Command::ExtendDeadline(request) => option::extend(turn, &request)?.into(),
        Command::CardSaved(request) => confirm_unpaid::card_saved(turn, request).into(),
        Command::CancelRoom(request) => {
            within_rights(turn, request.reservation, |turn| change::cancel_room::cancel_room(turn, &request))?
                .into()
        }
        Command::RequestPayment(request) => collect::request_payment(turn, &request)?.into(),
        Command::RetryCharge(request) => collect::retry_charge(turn, &request)?.into(),
        Command::WaiveFees(request) => collect::waive_fees(turn, &request)?.into(),
        Command::AddRooms(request) => edit::add(turn, request)?.into(),
        Command::UpdateRoom(request) => edit::update(turn, request)?.into(),
        Command::RemoveRoom(request) => edit::remove(turn, &request)?.into(),
        Command::SetCondition(request) => edit::set_condition(turn, &request)?.into(),
        Command::ReportFault(request) => faults::report(turn, request)?.into(),
        Command::CloseFault(request) => faults::close(turn, &request)?.into(),
        Command::PostMinibar(request) => minibar::post(turn, &request)?.into(),
        Command::UndoMinibar(request) => minibar::undo(turn, &request)?.into(),
        Command::AddOutage(request) => outages::add(turn, request)?.into(),
        Command::EndOutage(request) => outages::end(turn, &request)?.into(),
        Command::SwapRooms(request) => assign_room::swap_rooms(turn, &request)?.into(),
        Command::AssignRoom(request) => assign_room::assign_room(turn, &request)?.into(),
        Command::PostLine(request) => postings::post_line(turn, request)?.into(),
        Command::MoveLines(request) => crate::booking::dues::payers::move_lines(turn, &request)?.into(),
        Command::SetRouting(request) => crate::booking::dues::payers::set_routing(turn, &request)?.into(),
        Command::SplitLine(request) => crate::booking::dues::payers::split_line(turn, &request)?.into(),
        Command::Reinstate(request) => crate::booking::reinstate::reinstate(turn, &request)?.into(),
        Command::ReinstateRoom(request) => crate::booking::reinstate::reinstate_room(turn, &request)?.into(),
        Command::WriteOff(request) => crate::booking::dues::write_off::write_off(turn, &request)?.into(),
        Command::PrepareRefund(request) => {
            crate::booking::dues::goodwill::prepare_refund(turn, &request)?.into()
        }
        Command::ExplainRefund(request) => {
            crate::booking::dues::goodwill::explain_refund(turn, &request)?.into()
        }
        Command::ReverseLine(request) => postings::reverse_line(turn, &request)?.into(),
        Command::ApplyChannelBooking(request) => external::channel::apply(turn, &request).into(),
        Command::DismissChannelBooking(request) => external::channel::tasks::dismiss(turn, &request).into(),
        Command::ReportPortals(request) => crate::booking::portal_pause::report(turn, request).into(),
        Command::RecordReservations(request) => external::record_reservations(turn, request)?.into(),
        Command::SetPortal(request) => external::entered::set_portal(turn, &request)?.into(),
        Command::IssueInvoice(request) => issue::issue_invoice(turn, request)?.into(),
        Command::IssueCreditNote(request) => issue::issue_credit_note(turn, &request)?.into(),
        Command::ImportInvoices(request) => crate::invoices::import::import_invoices(turn, request)?.into(),
        Command::ImportRecords(request) => crate::transfer::import::import_records(turn, request)?.into(),
        Command::Register(request) => register::register(turn, request)?.into(),
        Command::CreateGuest(request) => guests::edit::create(turn, request)?.into(),
        Command::UpdateGuest(request) => guests::edit::update(turn, request)?.into(),
        Command::AddGuestNote(request) => guests::edit::add_note(turn, request)?.into(),
        Command::RemoveGuestNote(request) => guests::edit::remove_note(turn, &request)?.into(),
        Command::MergeGuests(request) => merge_guests::merge_guests(turn, &request)?.into(),
        Command::ReportFeed(request) => feeds::incoming::report(turn, request).into(),
        Command::ForgetFeed(request) => feeds::incoming::forget(turn, &request).into(),
        Command::RecordPublication(request) => feeds::outgoing::record_publication(turn, request).into(),
        Command::BookClosure(request) => feeds::book::book(turn, request)?.into(),
        Command::DismissFeedTasks(request) => feeds::tasks::dismiss(turn, &request)?.into(),
        Command::ReplaceFeedKey(request) => edit::replace_feed_key(turn, &request)?.into(),
        Command::PutBlock(request) => {
            let block = crate::blocks::edit::put(turn, request)?;
            let block =
                if block.details.is_link_closed { expire::end_billed_holds(turn, block) } else { block };
            block.into()
        }
        Command::ReplaceBlockLink(request) => {
            let block = crate::blocks::edit::replace_link(turn, &request)?;
            expire::end_billed_holds(turn, block).into()
        }
        Command::ReleaseBlock(request) => crate::blocks::edit::release(turn, &request)?.into(),
        Command::BookRoomingList(request) => crate::booking::sale::rooming_list::book(turn, request)?.into(),
        Command::CreateCompany(request) => companies::edit::create(turn, request)?.into(),
        Command::UpdateCompany(request) => companies::edit::update(turn, request)?.into(),
        Command::SetCompany(request) => crate::booking::dues::company::set_company(turn, &request)?.into(),
        Command::InvoiceCompany(request) => crate::invoices::account::invoice_company(turn, &request)?.into(),
        Command::RecordCompanyPayment(request) => {
            crate::invoices::account::record_payment(turn, request)?.into()
        }
        Command::ReverseCompanyPayment(request) => settlements::reverse(turn, &request)?.into(),
        Command::SettleBookings(request) => settlements::settle(turn, request)?.into(),
        Command::WriteOffCompanyItem(request) => companies::write_offs::write_off(turn, &request)?.into(),
        Command::AllocateCompanyPayment(request) => companies::payments::allocate(turn, &request)?.into(),
        Command::RecordCash(request) => cash_book::by_hand::record(turn, request)?.into(),
        Command::ReverseCashEntry(request) => cash_book::by_hand::reverse(turn, &request)?.into(),
        Command::RecordSale(request) => sales::till::record(turn, request)?.into(),
        Command::ReverseSale(request) => sales::till::reverse(turn, &request)?.into(),
        Command::ReportLoss(request) => crate::lost_period::report(turn, request.period).into(),
        Command::StopHotelMails(request) => crate::hotel::put::stop_mails(turn, &request).into(),
        Command::Pulse(request) => crate::lost_period::pulse(turn, request).into(),
        Command::AwaitNumbers(request) => crate::lost_period::await_numbers(turn, request).into(),
        Command::ReportMissingData(request) => crate::lost_period::report_missing(turn, &request)?.into(),
        Command::ReviewSurge(request) => crate::booking::sale::surge::review(turn, &request)?.into(),
        Command::CloseLostPeriod(request) => crate::lost_period::close(turn, &request)?.into(),
        Command::KeepReply(request) => request.json.into(),
        Command::RequestVacuum(_) => turn.request_vacuum(Urgency::Request).into(),
        Command::WithdrawChange(request) => change::withdraw_change(turn, request)?.into(),
    })
}
