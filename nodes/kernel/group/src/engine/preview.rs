//! Runs a command on the present state, and keeps nothing: no write, message, effect, timer or idempotency key.

use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};

use protocol::{Contract, Principal};

use super::apply::is_overflow;
use super::{Dropped, Engine, Halt, META, Stamp, guarded};
use crate::source::FetchedRows;
use crate::turn::TurnContext;
use crate::turn_rows::Overlay;
use crate::{Command, Failure, Preview, Refusal, Reply, Service, StoreLimit, Turn, View};

/// The result of a preview in the service `S`.
pub type Previewed<S> = Result<Preview<Reply<S>>, Failure<Refusal<S>>>;

impl<S: Service> Engine<S> {
    /// The result that `command` would have as the next entry with this stamp. Commits continue meanwhile.
    ///
    /// # Errors
    /// When the state cannot be read.
    pub fn preview(
        &self,
        caller: &Principal,
        stamp: Stamp,
        command: Command<S>,
    ) -> Result<Previewed<S>, Halt> {
        self.check_awake()?;
        if !S::Contract::has_preview(&command) {
            return Ok(Err(Failure::Forbidden(Vec::new())));
        }
        let (state, now) = self.pin(stamp.now)?;
        let result = guarded(0, || {
            let meta = View::new(&state, now).get(&META, &0).unwrap_or_default();
            let fetched = FetchedRows::default();
            let context = TurnContext {
                caller: caller.clone(),
                now,
                entropy: stamp.entropy,
                generation: meta.generation,
                series: meta.series,
                // This state can be older than that of the turns, whose cache must not get its zones.
                time_zones: None,
                fetched: &fetched,
                rows_read: Some(&self.rows_read),
                catalog: Some(&self.facts.catalog),
            };
            self.run_preview(Turn::new(&state, &Overlay::default(), context), command)
        });
        if state.is_replaced() { Err(Halt::Replacing) } else { result }
    }

    fn run_preview(&self, mut turn: Turn<'_, S>, command: Command<S>) -> Previewed<S> {
        let is_sensitive = S::Contract::command_access(&command).is_sensitive;
        let reply = match catch_unwind(AssertUnwindSafe(|| self.service.apply(&mut turn, command))) {
            Ok(result) => result.map_err(Failure::Refused)?,
            Err(panic) if is_overflow(&*panic) => return Err(Dropped::TooLarge(StoreLimit::Number).into()),
            Err(panic) => resume_unwind(panic),
        };
        self.check_turn(&turn.rows.writes, &turn.output, false)?;
        let needs_sign_in = turn.caller().is_stale && (is_sensitive || turn.output.is_sensitive);
        Ok(Preview { reply, needs_sign_in })
    }
}
