//! Lists of keys, revocations and clients.

use contracts::auth::{
    ClientPage, ClientProfile, GetClient, GetRevocations, GrantType, ListClients, ListIdTokenKeys, ListKeys,
    ListOperators, OperatorClient, PublishedKey, Refusal, RevocationList,
};
use contracts::scope;
use group::{Keyspace, View};

use crate::limits::PAGE_MAX;
use crate::state::{CLIENTS, Client, ID_TOKEN_KEYS, KEYS, Key, REVOKED, revoked};

/// All trusted keys, oldest first: announced, active and retired ones.
pub(super) fn keys(view: &View<'_>, tree: &Keyspace<String, Key>) -> Vec<PublishedKey> {
    let published = |(id, key): (String, Key)| {
        let Key { public, created_at, active_from, retired_at, .. } = key;
        (created_at, PublishedKey { id, public, active_from, retired_at })
    };
    let mut keys: Vec<_> = view.all(tree).map(published).collect();
    keys.sort_by(|(one_at, one), (two_at, two)| (one_at, &one.id).cmp(&(two_at, &two.id)));
    keys.into_iter().map(|(_, key)| key).collect()
}

/// The revocations that affect unexpired tokens.
#[group::handler]
fn revocations(view: &View<'_>, _: GetRevocations) -> RevocationList {
    let mut list = RevocationList::default();
    for ((kind, id), row) in view.all(&REVOKED).filter(|(_, row)| row.until > view.now()) {
        match kind {
            revoked::TOKEN => list.tokens.push(id),
            revoked::SESSION => list.sessions.push(id),
            revoked::CLIENT => list.clients.push(id),
            revoked::USER => list.epochs.push((id, row.epoch)),
            // A kind of a later version, which this version cannot check.
            _ => {}
        }
    }
    list
}

/// The clients that may read or manage the cluster with their own secrets.
#[group::handler]
fn operators(view: &View<'_>, _: ListOperators) -> Vec<OperatorClient> {
    let operates = |client: &Client| {
        client.revoked_at.is_none()
            && client.grant_types.contains(&GrantType::ClientCredentials)
            && scope::grants(&client.scopes, scope::CLUSTER_READ)
    };
    let operator = |(id, client): (String, Client)| {
        let previous = client.previous_secret.filter(|previous| previous.until > view.now());
        let previous = previous.map(|previous| (previous.hash, Some(previous.until)));
        let current = client.secret_hash.map(|hash| (hash, None));
        OperatorClient {
            id,
            scopes: client.scopes,
            secret_hashes: current.into_iter().chain(previous).collect(),
        }
    };
    view.all(&CLIENTS).filter(|(_, client)| operates(client)).map(operator).collect()
}

#[group::handler]
fn clients(view: &View<'_>, request: &ListClients) -> ClientPage {
    let limit = request.limit.clamp(1, PAGE_MAX) as usize;
    let rows = view.all_after(&CLIENTS, &request.after.clone().unwrap_or_default()).take(limit + 1);
    let mut clients: Vec<_> = rows.map(|(id, client)| client.profile(&id, view.now())).collect();
    let more = clients.len() > limit;
    clients.truncate(limit);
    ClientPage { clients, more }
}

#[group::handler]
fn list_keys(view: &View<'_>, _: ListKeys) -> Vec<PublishedKey> {
    keys(view, &KEYS)
}

#[group::handler]
fn list_id_token_keys(view: &View<'_>, _: ListIdTokenKeys) -> Vec<PublishedKey> {
    keys(view, &ID_TOKEN_KEYS)
}

#[group::handler]
fn get_client(view: &View<'_>, request: GetClient) -> Result<ClientProfile, Refusal> {
    let client = view.get(&CLIENTS, &request.client_id).ok_or(Refusal::NoSuchClient)?;
    Ok(client.profile(&request.client_id, view.now()))
}
