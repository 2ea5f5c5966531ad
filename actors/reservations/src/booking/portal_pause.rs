//! After a loss of turns, here or in `channels`, portals may have booked rooms that are free here. So a hotel sells nothing online, and
//! raises no availability at a portal, until `channels` reports that it has caught up. The front desk can book meanwhile.
//!
//! Only `channels` knows whether a hotel has portals. So all hotels are paused, but one without a sign of them waits only briefly
//! for the first report.

use contracts::channels::CatchUpPortals;
use contracts::reservations::{PortalProgress, Refusal, ReportPortals};
use domain::HotelId;
use group::View;
use protocol::{LostPeriod, Timestamp};

use super::lost_booking;
use crate::Turn;
use crate::booking::indexes::BY_EXTERNAL_ID;
use crate::booking::trees::{PORTAL_PAUSES, PortalPause, WAITING_MESSAGES};
use crate::inventory::trees::ARI_WATCHES;
use crate::records::timer::Timer;
use crate::records::{FEEDS, HOTELS};

/// A pause ends so long after the last report, so that hotels sell while `channels` is down.
const SILENCE_SECS_MAX: i64 = 600;
/// The same for the first report, if the hotel shows no sign of portals.
const UNSUSPECTED_SECS_MAX: i64 = 30;
/// The hotels that one turn asks about.
const HOTELS_MAX: usize = 500;

pub(crate) fn catch_up(turn: &mut Turn<'_>, lost: LostPeriod) {
    ask_after(turn, HotelId(0), lost.since);
}

/// Has `channels` catch up for the next hotels after this id.
pub(crate) fn ask_after(turn: &mut Turn<'_>, after: HotelId, since: Timestamp) {
    let hotels = turn.scan_after(&HOTELS, &(), &after, HOTELS_MAX);
    if let Some((last, _)) = hotels.get(HOTELS_MAX - 1) {
        turn.schedule(turn.now(), Timer::AskPortals(*last, since));
    }
    for (hotel, _) in hotels {
        let known = turn.get(&PORTAL_PAUSES, &hotel);
        let unanswered = known.as_ref().and_then(|pause| pause.unanswered.as_ref());
        let since = unanswered.map_or(since, |earlier| earlier.since.min(since));
        let request = CatchUpPortals { hotel, request: turn.fresh_random(), since };
        let secs = if may_have_portals(turn, hotel) { SILENCE_SECS_MAX } else { UNSUSPECTED_SECS_MAX };
        let pause = PortalPause {
            progress: PortalProgress { is_paused: true, ..PortalProgress::default() },
            until: turn.now().plus_secs(secs),
            unanswered: Some(request.clone()),
        };
        turn.put(&PORTAL_PAUSES, &hotel, &pause);
        turn.emit(hotel.0, request);
    }
}

fn may_have_portals(turn: &Turn<'_>, hotel: HotelId) -> bool {
    turn.has(&ARI_WATCHES, &hotel)
        || !turn.scan(&FEEDS, &(hotel,), 1).is_empty()
        || !turn.scan(&BY_EXTERNAL_ID, &(hotel,), 1).is_empty()
        || !turn.scan(&WAITING_MESSAGES, &(hotel,), 1).is_empty()
}

#[group::handler]
fn report(turn: &mut Turn<'_>, report: ReportPortals) {
    let ReportPortals { hotel, request, progress } = report;
    let unanswered = turn.get(&PORTAL_PAUSES, &hotel).and_then(|pause| pause.unanswered);
    if let Some(unanswered) = unanswered.filter(|own| Some(own.request) != request) {
        // The report is older than the request, or `channels` has lost that.
        if !progress.is_paused {
            turn.emit(hotel.0, unanswered);
        }
    } else if progress.is_done && !may_have_portals(turn, hotel) {
        turn.remove(&PORTAL_PAUSES, &hotel);
    } else if turn.has(&HOTELS, &hotel) {
        let until = turn.now().plus_secs(SILENCE_SECS_MAX);
        turn.put(&PORTAL_PAUSES, &hotel, &PortalPause { progress, until, unanswered: None });
    }
}

fn lasts(pause: &PortalPause, now: Timestamp) -> bool {
    // A later end comes from a clock that ran ahead.
    pause.progress.is_paused && now < pause.until && pause.until <= now.plus_secs(SILENCE_SECS_MAX)
}

/// The progress of the hotel's last catch-up. `None` if it had no portals to wait for.
pub(crate) fn progress(view: &View<'_>, hotel: HotelId) -> Option<PortalProgress> {
    let pause = view.get(&PORTAL_PAUSES, &hotel)?;
    Some(PortalProgress { is_paused: lasts(&pause, view.now()), ..pause.progress })
}

/// Whether portals must not be told of free rooms. That also waits for the lost bookings that the bank knows.
pub(crate) fn is_paused(view: &View<'_>, hotel: HotelId) -> bool {
    lost_booking::are_sales_paused(view) || progress(view, hotel).is_some_and(|progress| progress.is_paused)
}

/// Refuses a sale by anyone but staff during a pause, and while lost bookings may not hold their rooms yet.
pub(super) fn require_sales(turn: &Turn<'_>, hotel: HotelId, is_staff: bool) -> Result<(), Refusal> {
    let has_pause = || turn.get(&PORTAL_PAUSES, &hotel).is_some_and(|pause| lasts(&pause, turn.now()));
    let is_paused = !is_staff && (lost_booking::are_sales_paused_in_turn(turn) || has_pause());
    if is_paused { Err(Refusal::SalesPaused) } else { Ok(()) }
}
