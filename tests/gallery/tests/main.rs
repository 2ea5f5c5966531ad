//! The page tests: the pages on the real services, used as by a browser without JavaScript.

mod access;
mod account_numbers;
mod accounts;
mod all_pages;
mod blocks;
mod bookings;
mod books;
mod browser;
mod cash;
mod checkout;
mod choosing;
mod companies;
mod desk_bill;
mod desk_booking;
mod disputes;
mod guests;
mod mails;
mod register;
mod reports;
mod site;
mod steps;
mod stripe;
mod tabs;
mod taxes;
mod terms;
mod today;
