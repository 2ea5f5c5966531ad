//! `auberge hotels`.

use admin_client::Target;
use clap::Args;
use serde_json::Value;

use super::output;

/// List your hotels, with the ids that other commands take.
#[derive(Debug, Args)]
pub struct Arguments {
    /// Print JSON.
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    target: Target,
}

/// Runs the command.
///
/// # Errors
/// When the server cannot be reached or refuses, or a part of its cluster is down.
pub async fn run(arguments: Arguments) -> anyhow::Result<()> {
    let mut hotels = arguments.target.sign_in().await?.list("/v1/hotels?limit=100").await?;
    // Staff choose the names, which must not control the terminal.
    let text =
        |hotel: &Value, name: &str| hotel[name].as_str().unwrap_or_default().replace(char::is_control, " ");
    hotels.sort_by_cached_key(|hotel| text(hotel, "name").to_lowercase());
    if arguments.json {
        return output::print_json(&hotels);
    }
    let row = |hotel: &Value| {
        let on_sale = if hotel["active"] == true { "yes" } else { "no" };
        let cells = ["id", "name", "city", "reference", "currency"].map(|name| text(hotel, name));
        cells.into_iter().chain([on_sale.to_owned()]).collect()
    };
    output::print_table(
        &["hotel", "name", "city", "reference", "currency", "on sale"],
        hotels.iter().map(row).collect(),
    )
}
