//! The lines that `serve` prints when it is ready.

use std::fmt::Write as _;
use std::io::Write as _;
use std::path::Path;
use std::time::Instant;

use server::mail;
use server::settings::{Bank, Settings};

pub struct Banner(String);

impl Banner {
    /// The addresses, and whatever is not fit for real guests yet. `settings` include the stored ones.
    pub fn new(settings: &Settings, data: &Path, begun: Instant) -> Self {
        let url = settings.public_url();
        let mut banner =
            Self(format!("Auberge is ready at {url}/ ({:.1} s)\n", begun.elapsed().as_secs_f64()));
        for (name, path) in [("guests", ""), ("desk", "desk"), ("operate", "operate"), ("API", "docs")] {
            banner.add(name, Some(format!("{url}/{path}")));
        }
        banner.add("data", Some(data.display().to_string()));
        let inbox =
            format!("{url}/operate/inbox, from the files in {}", mail::folder(settings, data).display());
        banner.add("mail", settings.mail.is_in_files().then_some(inbox));
        let sandbox = "sandbox: no money moves; pay with pm_card_visa or 4242 4242 4242 4242".to_owned();
        banner
            .add("bank", settings.payments.bank.is_none_or(|bank| bank == Bank::Sandbox).then_some(sandbox));
        let backups = match (settings.backups.enabled, &settings.backups.target) {
            (false, _) => "turned off".to_owned(),
            (true, Some(target)) => target.clone(),
            (true, None) => {
                format!("on this machine only: set an off-site target at {url}/operate/settings/backups")
            }
        };
        banner.add("backups", Some(backups));
        banner
    }

    pub fn add(&mut self, name: &str, text: Option<String>) {
        if let Some(text) = text {
            let _ = writeln!(self.0, "  {name:<9} {text}");
        }
    }

    /// In one write, so that whoever waits for the first line has all of them.
    pub fn print(mut self, set_up_link: Option<&str>) {
        if let Some(link) = set_up_link {
            let _ = writeln!(
                self.0,
                "\nOpen this link to become the administrator. It works once, for 24 hours:\n  {link}"
            );
        }
        let mut out = std::io::stdout().lock();
        let _ = out.write_all(self.0.as_bytes()).and_then(|()| out.flush());
    }
}
