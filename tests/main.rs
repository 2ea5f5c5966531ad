//! System tests: they run the built program, or read the whole repository. `tests/run` lists the other parts of the suite.

mod browser;
mod cluster;
mod conformance;
mod faults;
mod journeys;
mod released;
mod third_party;
