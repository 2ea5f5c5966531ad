//! Creates and changes hotels.
