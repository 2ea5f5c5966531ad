//! Prints how many mails with a receipt are sent in a second to the SMTP server on a port of this machine: `mail_speed PORT SECONDS`.

use std::time::{Duration, Instant};

use mail::{Address, Attachment, Encryption, Mailer, Message, Settings, Smtp};
use tokio::task::JoinSet;

const USAGE: &str = "usage: mail_speed PORT SECONDS";
/// As many as one group sends at the same time.
const SENDERS: usize = 16;

#[tokio::main]
async fn main() {
    let arguments: Vec<u16> = std::env::args().skip(1).map(|number| number.parse().expect(USAGE)).collect();
    let [port, seconds] = arguments[..] else { panic!("{USAGE}") };
    let smtp = Smtp { port: Some(port), encryption: Encryption::None, ..Smtp::new("127.0.0.1") };
    let mailer = Mailer::new(&Settings::Smtp(smtp)).expect("valid settings");
    let (begun, mut senders) = (Instant::now(), JoinSet::new());
    for _ in 0..SENDERS {
        let (mailer, message) = (mailer.clone(), receipt());
        senders.spawn(async move {
            let mut sent = 0;
            while begun.elapsed() < Duration::from_secs(seconds.into()) {
                mailer.send(&message).await.expect("the server accepts the mail");
                sent += 1;
            }
            sent
        });
    }
    let sent: u32 = senders.join_all().await.into_iter().sum();
    println!("{:.0}", f64::from(sent) / begun.elapsed().as_secs_f64());
}

fn receipt() -> Message {
    let bytes = (0..=u8::MAX).cycle().take(16 << 10).collect();
    Message {
        to: Address::new("Łukasz Żółć", "lukasz@example.org").expect("an address"),
        cc: Vec::new(),
        from: Address::new("Hotel Sonnenhof", "reservations@hotel.example").expect("an address"),
        reply_to: None,
        subject: "Your receipt".into(),
        text: "We have received 120 €.\n".repeat(30),
        html: "<p>We have received 120 €.</p>\n".repeat(150),
        attachments: vec![Attachment {
            name: "receipt.pdf".into(),
            content_type: "application/pdf".into(),
            bytes,
        }],
        message_id: "pay_1@hotel.example".into(),
    }
}
