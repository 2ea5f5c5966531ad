//! The server under a [scene](super::scene).

use test_support::{Caller, TestServer};

/// A server on which examples can be sent.
pub trait Stage {
    /// A caller who may do everything.
    async fn administrator(&self) -> Caller;

    /// A caller without a token.
    fn visitor(&self) -> Caller;

    /// Returns when the outboxes are empty.
    async fn settle(&self);

    /// Called before a step is repeated.
    async fn let_time_pass(&self) {}

    /// The text of a mail to an address whose subject contains `subject`.
    async fn mail_text(&self, to: &str, subject: &str) -> String;
}

impl Stage for TestServer {
    async fn administrator(&self) -> Caller {
        self.admin().await
    }

    fn visitor(&self) -> Caller {
        self.anyone()
    }

    async fn settle(&self) {
        self.wait_until_outboxes_empty().await;
    }

    async fn mail_text(&self, to: &str, subject: &str) -> String {
        self.mail(to, subject).await.text
    }
}
