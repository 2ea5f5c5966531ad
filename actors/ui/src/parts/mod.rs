//! Parts of pages that several applications show: stays, prices, terms and pictures.

pub(crate) mod extras;
pub(crate) mod folio;
pub(crate) mod operator;
pub(crate) mod party;
pub(crate) mod picture;
pub(crate) mod recent_sign_in;
pub(crate) mod registration;
pub(crate) mod rooms;
pub(crate) mod schedule;
pub(crate) mod settings;
pub(crate) mod terms;
pub(crate) mod view;
