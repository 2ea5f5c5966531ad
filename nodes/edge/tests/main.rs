//! Integration tests of `edge`.

mod conventions;
mod documents;
mod fast_path;
mod in_process;
mod manners;
mod pages;
mod responses;
mod sockets;
mod strict;
mod support;
