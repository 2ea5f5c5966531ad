//! The bank: none, the sandbox, run by this process or another one, or Stripe.

use std::path::Path;

use anyhow::{Context, bail};
use protocol::Timestamp;

use crate::settings::{Bank, Settings, SharedSandbox};

/// The settings that services and pages need to reach the bank.
pub struct PaymentSettings {
    pub bank: payments::BankSettings,
    /// Verifies the bank's webhooks.
    pub webhook_secret: Option<payments::WebhookSecret>,
    /// The bank's key for pages.
    pub publishable_key: String,
    /// The script with the bank's card field, for pages; empty for the sandbox bank.
    pub script_url: String,
}

/// Starts the sandbox bank, which sends its webhooks to `public_url`.
///
/// # Errors
/// When its store cannot be opened, or its address cannot be bound.
pub async fn open_sandbox(
    data: &Path,
    settings: &Settings,
    public_url: &str,
) -> anyhow::Result<sandbox_bank::Running> {
    let dir = data.join("bank");
    let start = || {
        let mut options = sandbox_bank::Options::new(dir.clone());
        options.addr = settings.payments.sandbox_address.unwrap_or(options.addr);
        sandbox_bank::Sandbox::start(options)
    };
    let bank = match start().await {
        // It has no money, and must not keep the services from starting.
        Err(sandbox_bank::StartError::Database(fault @ store::Fault::Corrupt(_))) => {
            let kept = dir.with_extension(format!("damaged-{}", Timestamp::wall_clock().seconds()));
            std::fs::rename(&dir, &kept).context("setting the damaged sandbox bank aside")?;
            tracing::error!(%fault, kept = %kept.display(), "the sandbox bank starts empty: earlier payments cannot be refunded");
            start().await
        }
        started => started,
    };
    let bank = bank.context("the sandbox bank")?;
    bank.send_webhooks_to(format!("{public_url}/v1/webhooks/stripe"));
    Ok(bank)
}

/// The settings with which other processes reach a sandbox.
pub fn shared(bank: &sandbox_bank::Running) -> SharedSandbox {
    SharedSandbox {
        base_url: bank.base_url.clone(),
        secret_key: bank.secret_key.clone(),
        publishable_key: bank.publishable_key.clone(),
        webhook_secret: bank.webhook_secret.clone(),
    }
}

impl PaymentSettings {
    /// The sandbox that this process runs.
    pub fn of_sandbox(bank: &sandbox_bank::Running) -> Self {
        Self::of_shared_sandbox(shared(bank))
    }

    fn of_shared_sandbox(bank: SharedSandbox) -> Self {
        let SharedSandbox { base_url, secret_key, publishable_key, webhook_secret } = bank;
        Self {
            bank: payments::BankSettings { base_url, secret_key, sandbox: true, timeout: None },
            webhook_secret: Some(payments::WebhookSecret::new(webhook_secret)),
            publishable_key,
            script_url: String::new(),
        }
    }

    /// The bank that the settings name: none, Stripe, or a sandbox of another process.
    ///
    /// # Errors
    /// When a required setting is missing.
    pub fn of_settings(settings: &Settings, kind: Bank) -> anyhow::Result<Self> {
        let configured = &settings.payments;
        let bank = match (kind, &configured.shared_sandbox) {
            (Bank::None, _) => {
                let bank = payments::BankSettings {
                    base_url: String::new(),
                    secret_key: String::new(),
                    sandbox: false,
                    timeout: None,
                };
                return Ok(Self {
                    bank,
                    webhook_secret: None,
                    publishable_key: String::new(),
                    script_url: String::new(),
                });
            }
            (Bank::Sandbox, Some(shared)) => return Ok(Self::of_shared_sandbox(shared.clone())),
            (Bank::Sandbox, None) => "sandbox",
            (Bank::Stripe, _) => "stripe",
        };
        let need = |name: &str, value: &Option<String>| {
            value.clone().with_context(|| format!("payments.{name} is needed with bank = \"{bank}\""))
        };
        let sandbox = kind == Bank::Sandbox;
        if sandbox && configured.base_url.is_none() {
            bail!(
                "the nodes of a cluster share one bank: start it with `auberge bank`, and copy the settings that it prints into [payments]"
            );
        }
        Ok(Self {
            bank: payments::BankSettings {
                base_url: need("base_url", &configured.base_url)?,
                secret_key: need("secret_key", &configured.secret_key)?,
                sandbox,
                timeout: None,
            },
            webhook_secret: configured.webhook_secret.clone().map(payments::WebhookSecret::new),
            publishable_key: configured.publishable_key.clone().unwrap_or_default(),
            script_url: if sandbox { String::new() } else { configured.script_url().to_owned() },
        })
    }
}
