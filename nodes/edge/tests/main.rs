//! Integration tests of `edge`.

mod conventions;
mod documents;
mod in_process;
mod manners;
mod pages;
mod responses;
mod sockets;
mod strict;
mod support;
#[allow(dead_code, reason = "it is documentation, which only has to compile")]
mod tutorial;
mod write_json;
