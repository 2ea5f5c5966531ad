//! Integration tests of `group`.

mod checkpoint;
mod clock;
mod failover;
mod long_poll;
mod replies;
mod world;
