//! `auberge client create|list|update|rotate|revoke`.

use anyhow::bail;
use clap::Subcommand;
use contracts::{ALL_HOTELS, scope};
use serde_json::{Value, json};

use super::CommonArguments;
use crate::commands::output;
use admin_client::{ApiClient, Target};
use server::settings::Duration;

/// Commands for OAuth clients.
#[derive(Debug, Subcommand)]
pub enum Arguments {
    /// Create a client that signs in with its own secret (`client_credentials`), for a partner or an SDK; with a redirect URI,
    /// an app that users sign in to.
    #[command(after_help = scopes_help())]
    Create {
        /// A display name.
        #[arg(long)]
        name: String,
        /// Its scopes, separated by spaces.
        #[arg(long)]
        scope: String,
        /// A hotel (`htl_…`) at which its scopes apply; may be repeated, or separated by commas.
        #[arg(long = "hotel", visible_alias = "hotels", value_name = "ID", value_delimiter = ',')]
        hotels: Vec<String>,
        /// Its scopes apply at all hotels, including future ones.
        #[arg(long, conflicts_with = "hotels")]
        all_hotels: bool,
        /// Where users return to the app after they have signed in (`authorization_code`); may be repeated.
        #[arg(long = "redirect-uri", value_name = "URI")]
        redirect_uris: Vec<String>,
        /// The app cannot keep a secret: it runs in a browser, or on its users' devices.
        #[arg(long, requires = "redirect_uris")]
        public: bool,
        #[command(flatten)]
        common: CommonArguments,
    },
    /// Update a client. Each option replaces the whole value; omitted options are unchanged.
    Update {
        /// The client's id, or its name if that is unique.
        client: String,
        /// A new name.
        #[arg(long)]
        name: Option<String>,
        /// Replace its scopes with these, separated by spaces. `auberge client create --help` lists them.
        #[arg(long)]
        scope: Option<String>,
        /// Replace the hotels (`htl_…`) at which its scopes apply; may be repeated, or separated by commas.
        #[arg(long = "hotel", visible_alias = "hotels", value_name = "ID", value_delimiter = ',')]
        hotels: Option<Vec<String>>,
        /// Its scopes apply at all hotels.
        #[arg(long, conflicts_with = "hotels")]
        all_hotels: bool,
        /// Replace its redirect URIs; may be repeated.
        #[arg(long = "redirect-uri", value_name = "URI")]
        redirect_uris: Option<Vec<String>>,
        #[command(flatten)]
        common: CommonArguments,
    },
    /// List all clients.
    List(CommonArguments),
    /// Replace a client's secret. The previous one stays valid for a day by default.
    Rotate {
        /// The client's id, or its name if that is unique.
        client: String,
        /// How long the previous secret stays valid: `2h`, `168h`, or `0s` if it may have leaked.
        #[arg(long, value_name = "TIME", default_value = "24h")]
        overlap: Duration,
        #[command(flatten)]
        common: CommonArguments,
    },
    /// Revoke a client's access immediately.
    Revoke {
        /// The client's id.
        client_id: String,
        #[command(flatten)]
        target: Target,
    },
}

/// Runs the command.
pub async fn run(arguments: Arguments) -> anyhow::Result<()> {
    match arguments {
        Arguments::Create { name, scope, mut hotels, all_hotels, redirect_uris, public, common } => {
            if all_hotels {
                hotels = vec![ALL_HOTELS.to_owned()];
            }
            let mut body = json!({"name": name, "scope": scope});
            if !redirect_uris.is_empty() {
                body["redirect_uris"] = json!(redirect_uris);
            }
            if public {
                body["kind"] = json!("public");
            }
            if !hotels.is_empty() {
                body["hotel_ids"] = json!(hotels);
            }
            let created: Value = common.target.sign_in().await?.post("/v1/clients", &body).await?;
            warn_of_idle_scopes(&created["client"]);
            if common.json {
                return output::print_json(&created);
            }
            println!("client_id      {}", text(&created["client_id"]));
            if !public {
                println!("client_secret  {}  (shown once)", text(&created["client_secret"]));
            }
        }
        Arguments::Update { client, name, scope, hotels, all_hotels, redirect_uris, common } => {
            let hotels = if all_hotels { Some(vec![ALL_HOTELS.to_owned()]) } else { hotels };
            let mut changes = serde_json::Map::new();
            let named = [
                ("name", name.map(Value::from)),
                ("scope", scope.map(Value::from)),
                ("hotel_ids", hotels.map(Value::from)),
                ("redirect_uris", redirect_uris.map(Value::from)),
            ];
            changes.extend(named.into_iter().filter_map(|(name, value)| Some((name.to_owned(), value?))));
            if changes.is_empty() {
                bail!("nothing to change: see `auberge client update --help`");
            }
            let server = common.target.sign_in().await?;
            let id = find(&server, &client).await?;
            let request = server.request(reqwest::Method::PATCH, &format!("/v1/clients/{id}")).json(&changes);
            let changed: Value = admin_client::send(request).await?;
            warn_of_idle_scopes(&changed);
            if common.json {
                return output::print_json(&changed);
            }
            println!("{id} is changed");
        }
        Arguments::List(CommonArguments { json, target }) => {
            let clients = list(&target.sign_in().await?).await?;
            if json {
                return output::print_json(&clients);
            }
            let row =
                |client: &Value| ["client_id", "name", "scope"].map(|name| text(&client[name])).to_vec();
            output::print_table(&["client", "name", "scope"], clients.iter().map(row).collect())?;
        }
        Arguments::Rotate { client, overlap, common } => rotate(&client, overlap, common).await?,
        Arguments::Revoke { client_id, target } => {
            let server = target.sign_in().await?;
            let request = server.request(reqwest::Method::DELETE, &format!("/v1/clients/{client_id}"));
            admin_client::send::<Value>(request).await?;
            println!("{client_id} is revoked");
        }
    }
    Ok(())
}

fn scopes_help() -> String {
    let names = |wanted: fn(&str) -> bool| {
        scope::ALL.into_iter().filter(|name| wanted(name)).collect::<Vec<_>>().join(" ")
    };
    format!(
        "Scopes that need --hotel or --all-hotels: {}\n\n\
         Other scopes: {}\n\n\
         A till needs folio:write, an accountant books:read, and a channel manager channel:write. With hotels, reservations:read and \
         payments:read open the bookings and payments of all their guests. A server describes each scope at /docs/guides/scopes.",
        names(needs_hotels),
        names(|name| !needs_hotels(name)),
    )
}

/// Whether a scope allows nothing without hotels.
fn needs_hotels(name: &str) -> bool {
    scope::is_of_staff(name) && scope::grants(&scope::OF_HOTEL, name)
}

/// Not an error, because the hotels may be created and named later.
fn warn_of_idle_scopes(client: &Value) {
    let scopes = text(&client["scope"]);
    let has_hotels = client["hotel_ids"].as_array().is_some_and(|hotels| !hotels.is_empty());
    for name in scopes.split(' ').filter(|name| !has_hotels && needs_hotels(name)) {
        eprintln!(
            "warning: {name} does not apply to any hotel yet: name hotels with --hotel, or use --all-hotels"
        );
    }
}

/// All clients.
async fn list(server: &ApiClient) -> anyhow::Result<Vec<Value>> {
    server.list("/v1/clients?limit=100").await
}

/// The id of the client with this id or name.
async fn find(server: &ApiClient, named: &str) -> anyhow::Result<String> {
    let clients = list(server).await?;
    let active = |client: &&Value| client["revoked_at"].is_null();
    let by_id = clients.iter().find(|client| client["client_id"] == named);
    let by_name: Vec<&Value> =
        clients.iter().filter(active).filter(|client| client["name"] == named).collect();
    match (by_id, by_name.as_slice()) {
        (Some(client), _) => Ok(text(&client["client_id"])),
        (None, [client]) => Ok(text(&client["client_id"])),
        (None, []) => bail!("no client has the id or the name {named}: see `auberge client list`"),
        (None, many) => {
            bail!("{} clients have the name {named}: use the id, see `auberge client list`", many.len())
        }
    }
}

async fn rotate(named: &str, overlap: Duration, common: CommonArguments) -> anyhow::Result<()> {
    let CommonArguments { json, target } = common;
    let server = target.sign_in().await?;
    let id = find(&server, named).await?;
    let body = json!({"overlap_seconds": overlap.secs()});
    let rotated: Value = server.post(&format!("/v1/clients/{id}/secret"), &body).await?;
    // The administrator's file would be useless once the previous secret is invalid.
    let updated = target.update_secret(&id, &text(&rotated["client_secret"]))?;
    if json {
        return output::print_json(&rotated);
    }
    println!("client_id      {id}");
    println!("client_secret  {}  (shown once)", text(&rotated["client_secret"]));
    match rotated["client"]["previous_secret_expires_at"].as_str() {
        Some(until) => println!("The previous secret is valid until {until}."),
        None => println!("The previous secret is no longer valid."),
    }
    if let Some(file) = updated {
        println!("{} has the new secret.", file.display());
    }
    Ok(())
}

fn text(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}
