//! Serves the stand-in at the address in the first argument, or on a free port, and prints its URL.

#[tokio::main(flavor = "current_thread")]
async fn main() -> std::io::Result<()> {
    let address = std::env::args().nth(1).unwrap_or_else(|| "127.0.0.1:0".to_owned());
    let server = beds24_stand_in::Server::start(&address).await?;
    println!("{}", server.url());
    std::future::pending().await
}
