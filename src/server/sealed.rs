//! Values that all nodes share through `auth`, as JSON that is sealed with the cluster key.

use std::sync::Arc;
use std::time::Duration;

use anyhow::Context;
use contracts::auth::{GetSealed, PutSealed, SealedValue};
use group::{Call, Client};
use protocol::Timestamp;
use serde::Serialize;
use serde::de::DeserializeOwned;
use token::ClusterKey;

use crate::data_dir::DataDir;
use crate::first_start::error_of;

const TIMEOUT: Duration = Duration::from_secs(5);

/// Reads and writes them. Each method fails when `auth` is not available.
#[derive(Clone)]
pub(crate) struct SealedValues {
    pub client: Client,
    pub data: Arc<DataDir>,
}

/// The content of a value; the default before its first write.
pub(crate) fn open<T: DeserializeOwned + Default>(
    key: &ClusterKey,
    name: &str,
    value: &SealedValue,
) -> anyhow::Result<T> {
    if value.version == 0 {
        return Ok(T::default());
    }
    let bytes = key
        .unwrap(&purpose(name), &value.sealed)
        .with_context(|| format!("`{name}` is sealed with a newer cluster key"))?;
    Ok(serde_json::from_slice(&bytes)?)
}

fn purpose(name: &str) -> String {
    format!("sealed {name}")
}

impl SealedValues {
    /// The value, unless it has the known version.
    pub async fn newer(&self, name: &str, known: Option<u64>) -> anyhow::Result<Option<SealedValue>> {
        self.client.call(&self.call(), GetSealed { name: name.to_owned(), known }).await.map_err(error_of)
    }

    /// The version and the content.
    pub async fn get<T: DeserializeOwned + Default>(&self, name: &str) -> anyhow::Result<(u64, T)> {
        let value = self.newer(name, None).await?.unwrap_or_default();
        Ok((value.version, open(&self.data.key, name, &value)?))
    }

    /// Returns `false` if the value no longer has the expected version.
    pub async fn put(
        &self,
        name: &str,
        expect: u64,
        content: &(impl Serialize + Sync),
    ) -> anyhow::Result<bool> {
        let sealed = self.data.key.wrap(&purpose(name), &serde_json::to_vec(content)?);
        self.client
            .call(&self.call(), PutSealed { name: name.to_owned(), sealed, expect })
            .await
            .map_err(error_of)
    }

    /// Changes the current content, and returns the new one.
    pub async fn update<T: Serialize + DeserializeOwned + Default + Sync>(
        &self,
        name: &str,
        change: impl Fn(&mut T),
    ) -> anyhow::Result<T> {
        loop {
            let (version, mut content) = self.get(name).await?;
            change(&mut content);
            if self.put(name, version, &content).await? {
                return Ok(content);
            }
        }
    }

    /// A call as this node.
    pub fn call(&self) -> Call {
        Call::bearer(self.data.key.node_credential(&self.data.node_name(), Timestamp::wall_clock()), TIMEOUT)
    }
}
