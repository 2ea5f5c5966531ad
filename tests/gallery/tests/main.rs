//! The page tests: the pages on the real services, used as by a browser without JavaScript.

mod access;
mod accounts;
mod all_pages;
mod blocks;
mod bookings;
mod browser;
mod checkout;
mod choosing;
mod companies;
mod desk_bill;
mod desk_booking;
mod guests;
mod mails;
mod register;
mod site;
mod steps;
mod tabs;
mod terms;
mod today;
