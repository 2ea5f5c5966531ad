//! The clients that may operate the cluster, in the data directory: a node that is started while `auth` has no majority
//! verifies operators with them.
//!
//! The file contains hashes of secrets, and is also sealed with the cluster key.

use std::path::Path;
use std::sync::Arc;

use anyhow::Context;
use local_files::write_private;
use token::{ClusterKey, Operator, Verifier};

const FILE: &str = "operators";
const PURPOSE: &str = "operators";

/// Gives the stored operators to the verifier. Without a readable file, they are known once `auth` answers.
pub fn load(data: &Path, key: &ClusterKey, verifier: &Verifier) {
    let file = data.join(FILE);
    let Ok(sealed) = std::fs::read_to_string(&file) else { return };
    let operators = key.unwrap(PURPOSE, &sealed);
    match operators.and_then(|bytes| serde_json::from_slice::<Vec<Operator>>(&bytes).ok()) {
        Some(operators) => drop(verifier.replace_operators(operators)),
        None => {
            tracing::warn!(file = %file.display(), "the file is damaged; it is written again when `auth` answers");
        }
    }
}

/// Stores the operators that the verifier knows.
///
/// # Errors
/// When the file cannot be written.
pub async fn store(data: &Path, key: &ClusterKey, verifier: &Arc<Verifier>) -> anyhow::Result<()> {
    let bytes = serde_json::to_vec(&*verifier.operators())?;
    let file = data.join(FILE);
    let sealed = key.wrap(PURPOSE, &bytes);
    let written = tokio::task::spawn_blocking(move || write_private(&file, sealed.as_bytes()));
    written.await.context("storing the operators")?
}

#[cfg(test)]
mod tests {
    use protocol::Timestamp;
    use token::OperatorSecret;

    use super::*;

    #[tokio::test]
    async fn operators_are_known_after_a_restart_and_the_file_does_not_show_them() {
        let data = tempfile::tempdir().unwrap();
        let key = ClusterKey::random();
        let verifier = Arc::new(Verifier::new("http://inn.example", &key));
        let secrets = vec![OperatorSecret { hash: [7; 32], until: None }];
        let scopes = vec!["cluster:manage".to_owned()];
        verifier.replace_operators(vec![Operator { client_id: "admin".to_owned(), scopes, secrets }]);
        store(data.path(), &key, &verifier).await.unwrap();
        let text = std::fs::read_to_string(data.path().join(FILE)).unwrap();
        assert!(!text.contains("admin"), "{text}");

        let restarted = Verifier::new("http://inn.example", &key);
        load(data.path(), &key, &restarted);
        assert!(restarted.operator_credential("admin", &[7; 32], Timestamp(0)).is_some());
        // Damaged, or of another cluster: no operator is known, and the node starts.
        let other = Verifier::new("http://inn.example", &ClusterKey::random());
        load(data.path(), &ClusterKey::random(), &other);
        assert!(other.operators().is_empty());
    }
}
