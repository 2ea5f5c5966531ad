//! `auberge user grant|reset-second-factor`.

use clap::{Subcommand, ValueEnum};
use contracts::{ALL_HOTELS, HotelRole};
use serde_json::{Value, json};

use crate::commands::output;
use admin_client::{self, Target};

/// Commands for accounts.
#[derive(Debug, Subcommand)]
pub enum Arguments {
    /// Set all roles of an account, in place of its current roles. Without any role, all are taken away.
    ///
    /// The account's address must be verified. Its owner is notified by mail and signs in again.
    Grant {
        /// The account's mail address.
        email: String,
        /// Grant the role administrator.
        #[arg(long)]
        administrator: bool,
        /// Grant the role staff of this hotel (`htl_…`); may be repeated, or separated by commas.
        #[arg(long = "hotel", visible_alias = "hotels", value_name = "ID", value_delimiter = ',')]
        hotels: Vec<String>,
        /// Grant the role staff of all hotels, also of those that are created later.
        #[arg(long, conflicts_with = "hotels")]
        all_hotels: bool,
        /// The role at the hotels of `--hotel`, also for somebody who works there already.
        #[arg(long, value_enum, default_value_t, requires = "hotels")]
        role: Role,
        /// Print JSON.
        #[arg(long)]
        json: bool,
        #[command(flatten)]
        target: Target,
    },
    /// Turn off two-step verification, for somebody who has lost the authenticator app and the recovery codes.
    ///
    /// Make sure that it is the owner of the account who asks. The owner is notified by mail.
    ResetSecondFactor {
        /// The account's mail address.
        email: String,
        #[command(flatten)]
        target: Target,
    },
}

/// What staff does at a hotel.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
pub enum Role {
    /// Everything, also the hotel's description and its staff.
    #[default]
    Manager,
    /// Guests, bookings and payments.
    Receptionist,
    /// Prices, rooms on sale and restrictions.
    RevenueManager,
}

impl From<Role> for HotelRole {
    fn from(role: Role) -> Self {
        match role {
            Role::Manager => Self::Manager,
            Role::Receptionist => Self::Receptionist,
            Role::RevenueManager => Self::RevenueManager,
        }
    }
}

/// Runs the command.
pub async fn run(arguments: Arguments) -> anyhow::Result<()> {
    let (email, administrator, mut hotels, all_hotels, role, json, target) = match arguments {
        Arguments::Grant { email, administrator, hotels, all_hotels, role, json, target } => {
            (email, administrator, hotels, all_hotels, HotelRole::from(role), json, target)
        }
        Arguments::ResetSecondFactor { email, target } => {
            let server = target.sign_in().await?;
            let request = server.request(reqwest::Method::POST, "/v1/users/second-factor-reset");
            client::send::<Value>(request.json(&json!({"email": email}))).await?;
            println!("{email}: two-step verification is off");
            return Ok(());
        }
    };
    if all_hotels {
        hotels = vec![ALL_HOTELS.to_owned()];
    }
    let server = target.sign_in().await?;
    let mut body = json!({"email": email, "administrator": administrator, "hotels": hotels});
    if !hotels.is_empty() && !all_hotels {
        body["role"] = json!(role.as_str());
    }
    let request = server.request(reqwest::Method::PUT, "/v1/users/roles").json(&body);
    let user: Value = client::send(request).await?;
    if json {
        return output::print_json(&user);
    }
    let at_hotel = role.as_str().replace('_', " ");
    let role = match (administrator, all_hotels, user["hotels"].as_array().map_or(0, Vec::len)) {
        (true, ..) => "administrator".to_owned(),
        (false, true, _) => "staff of all hotels".to_owned(),
        (false, false, 0) => "guest, without roles".to_owned(),
        (false, false, 1) => format!("{at_hotel} of 1 hotel"),
        (false, false, many) => format!("{at_hotel} of {many} hotels"),
    };
    println!("{email}: {role}");
    Ok(())
}
