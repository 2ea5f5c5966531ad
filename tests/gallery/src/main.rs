//! Serves all pages with sample data on loopback: `cargo run -p gallery [ADDRESS]`. `/gallery` lists every page and state.
//!
//! Templates are read from their directory for each page, so changes are visible after a reload. Style sheets and the script are
//! embedded: restart the gallery to see their changes. Time passes as usual, so the sample hold expires after 15 minutes.

use gallery::{EMAIL, Gallery, PASSWORD, STAFF_EMAIL};
use poem::Response;

const TEMPLATES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../actors/ui/templates");

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    let address = std::env::args().nth(1).unwrap_or_else(|| "127.0.0.1:8090".to_owned());
    let public_url = format!("http://{address}");
    let gallery = Gallery::start(&public_url).await;
    let hotel = gallery.mailing_hotel().await;
    for language in ["en", "ar", "ja"] {
        hotel.family(language).await;
        hotel.late_cancellation(language, "pm_card_visa").await;
        hotel.late_cancellation(language, "pm_card_chargeCustomerFail").await;
        hotel.unpaid(language).await;
    }
    let index = index(&gallery.urls().await);
    let index =
        poem::endpoint::make_sync(move |_| Response::builder().content_type("text/html").body(index.clone()));
    let server = edge::Server::new(edge::Settings { public_url, ..edge::Settings::default() });
    let server = services::mount_pages(server, gallery.site().reloading(TEMPLATES.as_ref()));
    let bound = server.route("/gallery", index).bind(&address).await?;
    println!("http://{}/gallery", bound.local_addr());
    println!("Sign in as {EMAIL} or {STAFF_EMAIL} with the password \"{PASSWORD}\".");
    println!("Mails are written to {}.", gallery.mails().display());
    tokio::select! {
        () = bound.run(std::future::pending()) => {}
        () = gallery.keep_time() => {}
        // Returning removes the directory of the mails.
        interrupted = tokio::signal::ctrl_c() => interrupted?,
    }
    Ok(())
}

fn index(urls: &[(String, String)]) -> String {
    let mut lines = String::from("<!doctype html><title>Gallery</title><h1>Gallery</h1><ul>");
    for (name, path) in urls {
        lines.push_str(&format!("<li><a href=\"{}\">{name}</a>", path.replace('&', "&amp;")));
    }
    lines
}
