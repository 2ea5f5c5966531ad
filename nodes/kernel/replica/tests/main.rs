//! Integration tests of `replica`.

mod async_workers;
mod checks;
mod cluster;
mod cluster_snapshot;
mod disk_faults;
mod fairness;
mod fenced_replicas;
mod hibernation;
mod idle;
mod one_node;
mod poison;
mod previews;
mod support;
mod upgrade;
