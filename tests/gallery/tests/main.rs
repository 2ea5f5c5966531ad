//! The page tests: the pages on the real services, used as by a browser without JavaScript.

mod access;
mod accounts;
mod all_pages;
mod bookings;
mod browser;
mod checkout;
mod choosing;
mod mails;
mod site;
mod steps;
mod tabs;
