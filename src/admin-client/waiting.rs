//! Waits that report their purpose.

use std::time::Duration;

/// A shorter wait is not reported.
const UNREPORTED: Duration = Duration::from_secs(2);

/// Runs `work`, and prints a progress message if it takes longer than two seconds.
///
/// # Errors
/// When it takes longer than `most`.
pub async fn reported<T>(
    what: &str,
    most: Duration,
    work: impl Future<Output = anyhow::Result<T>>,
) -> anyhow::Result<T> {
    tokio::pin!(work);
    if let Ok(done) = tokio::time::timeout(UNREPORTED.min(most), &mut work).await {
        return done;
    }
    eprintln!("waiting for {what}, for {} s at most", most.as_secs());
    match tokio::time::timeout(most.saturating_sub(UNREPORTED), work).await {
        Ok(done) => done,
        Err(_) => anyhow::bail!("timed out after {} s while waiting for {what}", most.as_secs()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_wait_has_a_limit_and_a_name() {
        let done = reported("nothing", Duration::from_secs(60), async { Ok(7) }).await;
        assert_eq!(done.unwrap(), 7);
        let endless = std::future::pending::<anyhow::Result<()>>();
        let ended = reported("the directory", Duration::from_millis(10), endless).await;
        assert_eq!(ended.unwrap_err().to_string(), "timed out after 0 s while waiting for the directory");
    }
}
