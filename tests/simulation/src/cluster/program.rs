//! The program of the nodes: the services' own state machines, whose effects wait for the world, and an issuer of tokens.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use channels::{ChannelEffects, Channels};
use contracts::payments::{Command as PaymentsCommand, PassAdvanced};
use futures::future::BoxFuture;
use group::engine::{AnyEngine, Engine, Halt};
use group::{Command, Credentials, EffectContext, Effects, NoEffects, Outcome, Service, Unavailable};
use payments::{BankEffects, BankSettings, Effect, Payments};
use protocol::{Contract, Principal, codec};
use replica::Launcher;
use store::State;
use token::{AUDIENCE, Claims, ClusterKey, PublicKeys, Seal, SigningKey, Verifier};
use tokio::sync::oneshot;

use super::counter::{self, first, second};
use crate::machine::START;
use crate::outside::bank::Bank;
use crate::outside::channel_manager::ChannelManager;
use crate::outside::effects::Attempted;

const ISSUER: &str = "https://auberge.example";

/// The shards of the two services that have several.
pub const SHARDS: u16 = 2;

pub type Attempts = Arc<Mutex<Vec<Attempted>>>;

#[derive(Clone)]
struct Relay(Attempts);

impl<S: Service> Effects<S> for Relay {
    async fn perform(&self, context: &EffectContext, effect: S::Effect) -> Outcome<Command<S>> {
        let (respond, response) = oneshot::channel();
        let service = context.service;
        let attempted =
            Attempted { id: context.id.clone(), service, effect: codec::encode(&effect), respond };
        self.0.lock().expect("no panic inside").push(attempted);
        match response.await {
            Ok(Outcome::Done) => Outcome::Done,
            Ok(Outcome::Report(command)) => {
                Outcome::Report(codec::decode(&command).expect("a command of the service"))
            }
            Ok(Outcome::Retry(why) | Outcome::Poison(why)) => Outcome::Retry(why),
            Err(_) => Outcome::Retry("no response".to_owned()),
        }
    }
}

/// Performs the product's own effects at the bank, once the world lets them begin.
#[derive(Clone)]
struct AtBank {
    relay: Relay,
    bank: Arc<Bank>,
    effects: BankEffects,
}

impl Effects<Payments> for AtBank {
    /// As `payments::PaymentEffects` has it.
    fn is_harmless(&self, effect: &Effect) -> bool {
        matches!(effect, Effect::Reconcile { .. } | Effect::ReconcileAccount { .. })
    }

    async fn perform(&self, context: &EffectContext, effect: Effect) -> Outcome<PaymentsCommand> {
        let is_mail = matches!(
            effect,
            Effect::MailReceipt { .. }
                | Effect::MailVoid { .. }
                | Effect::MailRefund { .. }
                | Effect::MailLoss { .. }
        );
        match Effects::<Payments>::perform(&self.relay, context, effect.clone()).await {
            Outcome::Done if !is_mail => {}
            outcome => return outcome,
        }
        match self.effects.perform(context, effect).await {
            Outcome::Report(_) if self.bank.fails(5) => Outcome::Retry("the response was lost".to_owned()),
            // The last days of a run have no time for a timer in every minute.
            Outcome::Report(PaymentsCommand::PassAdvanced(idle @ PassAdvanced { pause_secs: 60.., .. }))
                if self.bank.connection().is_healed =>
            {
                Outcome::Report(PassAdvanced { pause_secs: 86_400, ..idle }.into())
            }
            outcome => outcome,
        }
    }
}

/// Performs the product's own exchanges with the channel manager. The world answers for calendar feeds.
#[derive(Clone)]
struct AtPortals(Relay, Arc<ChannelEffects>);

impl Effects<Channels> for AtPortals {
    async fn perform(&self, context: &EffectContext, effect: channels::Effect) -> Outcome<Command<Channels>> {
        match effect {
            channels::Effect::FetchFeed { .. } => {
                Effects::<Channels>::perform(&self.0, context, effect).await
            }
            _ => ChannelEffects::perform(&self.1, context, effect).await,
        }
    }
}

type Inspect = dyn Fn(Arc<dyn State>) -> Result<Box<dyn AnyEngine>, Halt> + Send + Sync;

/// A service of the simulated cluster.
pub struct Hosted {
    pub shards: u16,
    pub launcher: Launcher,
    /// Opens another engine on a replica's state, to read it.
    pub inspect: Box<Inspect>,
}

/// The same on all nodes.
pub struct Program {
    pub key: ClusterKey,
    pub verifier: Arc<Verifier>,
    pub attempts: Attempts,
    pub bank: Arc<Bank>,
    pub beds24: Arc<ChannelManager>,
    pub services: BTreeMap<&'static str, Hosted>,
    signing: SigningKey,
    tokens: Mutex<Vec<(Principal, Arc<str>)>>,
}

impl Program {
    pub fn new(bank: Arc<Bank>) -> Self {
        let (key, signing) = (ClusterKey::random(), SigningKey::generate());
        let verifier = Arc::new(Verifier::new(ISSUER, &key));
        verifier.replace_keys(PublicKeys::from_paserk([signing.public().paserk()]));
        let (attempts, beds24, services, tokens) = Default::default();
        let mut program =
            Self { key: key.clone(), verifier, attempts, bank, beds24, services, signing, tokens };
        let (booking_links, account_links) = (key.mac("booking-link"), key.mac("account-link"));
        let at_bank = program.at_bank();
        program.add(1, move || auth::Auth::new(key.clone(), ISSUER));
        program.add(1, move || users::Users::new(account_links.clone()));
        program.add(1, search::Search::new);
        program.add(1, || pdf::Pdf);
        program.add(1, ui::Ui::default);
        program.add(1, || events::Events);
        program.add(SHARDS, move || reservations::Reservations::new(booking_links.clone()));
        program.add_with(SHARDS, || Payments, at_bank);
        program.add_with(1, || Channels, program.at_portals());
        let launcher = Launcher::new(|| second::Counter, NoEffects);
        program.services.insert("adder", Hosted { shards: 1, launcher, inspect: Box::new(counter::inspect) });
        program
    }

    fn add<S: Service>(&mut self, shards: u16, make: impl Fn() -> S + Clone + Send + Sync + 'static) {
        self.add_with(shards, make, Relay(Arc::clone(&self.attempts)));
    }

    /// The product's client of the bank.
    pub fn bank_client(&self) -> payments::Bank {
        let secret_key = sandbox_bank::Embedded::SECRET_KEY.to_owned();
        let settings = BankSettings { base_url: String::new(), secret_key, sandbox: true, timeout: None };
        let client = payments::Bank::with_transport(settings, Arc::<Bank>::clone(&self.bank));
        client.of_installation("simulation", self.key.stored_seal("guests"))
    }

    fn at_bank(&self) -> AtBank {
        let effects = BankEffects::new(self.bank_client());
        let (relay, bank) = (Relay(Arc::clone(&self.attempts)), Arc::clone(&self.bank));
        AtBank { relay, bank, effects: effects.reconcile_every(Duration::from_secs(120)) }
    }

    fn at_portals(&self) -> AtPortals {
        let beds24 = Arc::<ChannelManager>::clone(&self.beds24);
        let effects = ChannelEffects::new(self.channel_secrets(), outbound::AddressRule::Any, beds24);
        AtPortals(Relay(Arc::clone(&self.attempts)), Arc::new(effects.expect("TLS is available")))
    }

    pub fn channel_secrets(&self) -> Seal {
        self.key.stored_seal("channel-secrets")
    }

    fn add_with<S: Service>(
        &mut self,
        shards: u16,
        make: impl Fn() -> S + Clone + Send + Sync + 'static,
        effects: impl Effects<S> + Clone,
    ) {
        let launcher = Launcher::new(make.clone(), effects);
        let inspect: Box<Inspect> =
            Box::new(move |state| Ok(Box::new(Engine::open(make(), state, Box::new(|_| {}))?)));
        self.services.insert(S::Contract::SERVICE, Hosted { shards, launcher, inspect });
    }

    /// Registers the services with a node. Its build differs in the release of the counter.
    pub fn register(&self, node: &replica::Node, is_upgraded: bool) {
        self.services.values().for_each(|hosted| node.register(hosted.shards, hosted.launcher.clone()));
        if !is_upgraded {
            node.register(1, Launcher::new(|| first::Counter, NoEffects));
        }
    }

    /// All groups but the directory.
    pub fn groups(&self) -> Vec<String> {
        let of = |(name, hosted): (&&'static str, &Hosted)| {
            (0..hosted.shards).map(|shard| format!("{name}/{shard}")).collect::<Vec<_>>()
        };
        self.services.iter().flat_map(of).collect()
    }

    /// A token that lasts for the whole run: signatures would take most of its time.
    pub fn token(&self, caller: &Principal) -> Arc<str> {
        let mut tokens = self.tokens.lock().expect("no panic inside");
        if let Some((_, token)) = tokens.iter().find(|(known, _)| known == caller) {
            return Arc::clone(token);
        }
        let issued_at = START.plus_secs(-3_600);
        let claims = Claims {
            issuer: ISSUER.into(),
            subject: caller.subject.clone(),
            audience: AUDIENCE.into(),
            issued_at,
            not_before: issued_at,
            expires_at: START.plus_secs(1_000 * 86_400),
            token_id: tokens.len().to_string(),
            client_id: caller.client_id.clone(),
            scope: caller.scopes.join(" "),
            on_behalf_of: caller.on_behalf_of.clone(),
            resources: caller.resources.clone(),
            epoch: 0,
            family: None,
            client_epoch: 0,
            auth_time: None,
        };
        let token: Arc<str> = self.signing.sign(&claims).into();
        tokens.push((caller.clone(), Arc::clone(&token)));
        token
    }
}

impl Credentials for Program {
    fn service_token<'a>(
        &'a self,
        service: &'a str,
        on_behalf_of: Option<&'a str>,
    ) -> BoxFuture<'a, Result<Arc<str>, Unavailable>> {
        let caller =
            Principal { on_behalf_of: on_behalf_of.map(str::to_owned), ..Principal::service(service) };
        Box::pin(async move { Ok(self.token(&caller)) })
    }
}
