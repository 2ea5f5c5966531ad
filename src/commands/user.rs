//! `auberge user grant|reset-second-factor`.

use clap::{Subcommand, ValueEnum};
use contracts::{ALL_HOTELS, HotelRole};
use serde_json::{Value, json};

use super::CommonArguments;
use crate::commands::output;
use admin_client::Target;

/// Commands for accounts.
#[derive(Debug, Subcommand)]
pub enum Arguments {
    /// Replace an account's roles. If no role is given, all roles are revoked.
    ///
    /// The account's address must be verified. Its owner is notified by email and signs in again.
    Grant {
        /// The account's email address.
        email: String,
        /// Grant the administrator role.
        #[arg(long)]
        administrator: bool,
        /// Grant `--role` at this hotel (`htl_…`); may be repeated, or separated by commas.
        #[arg(
            long = "hotel",
            visible_alias = "hotels",
            value_name = "ID",
            value_delimiter = ',',
            requires = "role"
        )]
        hotels: Vec<String>,
        /// Grant the manager role at all hotels, including future ones.
        #[arg(long, conflicts_with = "hotels")]
        all_hotels: bool,
        /// The role at the hotels of `--hotel`, including for existing staff.
        #[arg(long, value_enum, requires = "hotels", conflicts_with = "all_hotels")]
        role: Option<Role>,
        #[command(flatten)]
        common: CommonArguments,
    },
    /// Turn off two-step verification, for a user who has lost their authenticator app and recovery codes.
    ///
    /// Make sure that the request comes from the account's owner. The owner is notified by email.
    ResetSecondFactor {
        /// The account's email address.
        email: String,
        #[command(flatten)]
        target: Target,
    },
}

/// A staff role at a hotel.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Role {
    /// Everything, including the hotel's description and its staff.
    Manager,
    /// Guests, bookings and payments.
    Receptionist,
    /// Prices, rooms on sale and restrictions.
    RevenueManager,
    /// The condition of rooms, without guests' data.
    Housekeeper,
}

impl From<Role> for HotelRole {
    fn from(role: Role) -> Self {
        match role {
            Role::Manager => Self::Manager,
            Role::Receptionist => Self::Receptionist,
            Role::RevenueManager => Self::RevenueManager,
            Role::Housekeeper => Self::Housekeeper,
        }
    }
}

/// Runs the command.
pub async fn run(arguments: Arguments) -> anyhow::Result<()> {
    let (email, administrator, mut hotels, all_hotels, role, common) = match arguments {
        Arguments::Grant { email, administrator, hotels, all_hotels, role, common } => {
            (email, administrator, hotels, all_hotels, role.map(HotelRole::from), common)
        }
        Arguments::ResetSecondFactor { email, target } => {
            let server = target.sign_in().await?;
            let request = server.request(reqwest::Method::POST, "/v1/users/second-factor-reset");
            admin_client::send::<Value>(request.json(&json!({"email": email}))).await?;
            println!("{email}: two-step verification is off, and all passkeys are removed");
            return Ok(());
        }
    };
    if all_hotels {
        hotels = vec![ALL_HOTELS.to_owned()];
    }
    let server = common.target.sign_in().await?;
    let mut body = json!({"email": email, "administrator": administrator, "hotel_ids": hotels});
    if let Some(role) = role {
        body["role"] = json!(role.as_str());
    }
    let request = server.request(reqwest::Method::PUT, "/v1/users/roles").json(&body);
    let user: Value = admin_client::send(request).await?;
    if common.json {
        return output::print_json(&user);
    }
    let at_hotel = role.map_or("staff", HotelRole::as_str).replace('_', " ");
    let role = match (administrator, all_hotels, user["hotel_ids"].as_array().map_or(0, Vec::len)) {
        (true, ..) => "administrator".to_owned(),
        (false, true, _) => "staff of all hotels".to_owned(),
        (false, false, 0) => "guest, without roles".to_owned(),
        (false, false, 1) => format!("{at_hotel} of 1 hotel"),
        (false, false, many) => format!("{at_hotel} of {many} hotels"),
    };
    println!("{email}: {role}");
    Ok(())
}
