//! The Beds24 stand-in behind a connection that takes time and fails.

use std::sync::{Mutex, MutexGuard};
use std::time::Duration;

use beds24_stand_in::{Account, Fault, Request, Response};
use channels::{HttpRequest, HttpResponse, Transport};
use futures::future::BoxFuture;
use serde_json::Value;

use crate::rng::Rng;
use crate::{Violation, machine, trace};

/// Each way.
const LATENCY: Duration = Duration::from_millis(20);

#[derive(Default)]
pub struct ChannelManager(Mutex<Remote>);

#[derive(Default)]
pub struct Remote {
    pub account: Account,
    /// Draws the faults, while there are any.
    pub faults: Option<Rng>,
}

impl ChannelManager {
    pub fn lock(&self) -> MutexGuard<'_, Remote> {
        self.0.lock().expect("no panic inside")
    }

    pub fn control(&self, name: &str, body: Value) -> Result<Value, Violation> {
        self.lock().account.control(machine::now().millis(), name, &body)
    }

    fn execute(&self, request: &Request) -> Response {
        let Remote { account, faults } = &mut *self.lock();
        let fault = faults.as_mut().and_then(|rng| rng.pick(&Fault::ALL).copied().filter(|_| rng.chance(10)));
        let response = account.handle_with(machine::now().millis(), request, fault);
        trace::note(format_args!(
            "  Beds24: {} {} {fault:?} → {}",
            request.method, request.url, response.status
        ));
        response
    }
}

impl Transport for ChannelManager {
    fn send(&self, request: HttpRequest) -> BoxFuture<'_, Result<HttpResponse, String>> {
        let request =
            Request::new(request.method, request.path, &request.query, &request.headers, &request.body);
        Box::pin(async move {
            tokio::time::sleep(LATENCY).await;
            let Response { status, headers, body } = self.execute(&request);
            tokio::time::sleep(LATENCY).await;
            Ok(HttpResponse { status, headers, body: body.into_bytes() })
        })
    }
}
