//! Compiled stored templates. Hardly any template changes between two documents, so compiled ones are kept for the next document.

use std::sync::{Mutex, MutexGuard, PoisonError};

use language::Catalogue;
use minijinja::Environment;

use crate::error::RenderError;
use crate::format::Format;
use crate::policy;
use crate::untrusted::{Limits, WorkLimit, environment};

/// The name of the template in its environment.
pub(crate) const TEMPLATE: &str = "";
/// The most compiled templates that are kept. Each has at most 64 KiB of source.
const IDLE_MAX: usize = 32;

/// Idle ones, the most recently used last.
static IDLE: Mutex<Vec<Compiled>> = Mutex::new(Vec::new());

/// A template in an environment of its own. Used by one document at a time, because the environment counts the work done.
pub(crate) struct Compiled {
    source: String,
    format: Format,
    limits: Limits,
    messages: Option<&'static Catalogue>,
    work: WorkLimit,
    pub environment: Environment<'static>,
}

impl Compiled {
    /// One that was kept, or a new one.
    pub fn take(
        format: Format,
        source: &str,
        limits: Limits,
        messages: Option<&'static Catalogue>,
    ) -> Result<Self, RenderError> {
        let wanted = |compiled: &Self| {
            let same = |mine: &'static Catalogue| messages.is_some_and(|given| std::ptr::eq(mine, given));
            compiled.format == format
                && compiled.limits == limits
                && compiled.messages.map_or(messages.is_none(), same)
                && compiled.source == source
        };
        let found = {
            let mut idle = idle();
            idle.iter().rposition(wanted).map(|at| idle.remove(at))
        };
        if let Some(compiled) = found {
            return Ok(compiled);
        }
        policy::check(source)?;
        let work = WorkLimit::new(limits);
        let mut environment = environment(format, limits, messages, &work);
        environment
            .add_template_owned(TEMPLATE, source.to_owned())
            .map_err(|error| RenderError::from_engine(TEMPLATE, &error))?;
        Ok(Self { source: source.to_owned(), format, limits, messages, work, environment })
    }

    /// Keeps it for the next document.
    pub fn give_back(self) {
        self.work.reset();
        let mut idle = idle();
        if idle.len() >= IDLE_MAX {
            idle.remove(0);
        }
        idle.push(self);
    }
}

fn idle() -> MutexGuard<'static, Vec<Compiled>> {
    IDLE.lock().unwrap_or_else(PoisonError::into_inner)
}
