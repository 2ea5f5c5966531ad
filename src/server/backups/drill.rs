//! The drill: `auberge backup verify --drill` with the recovery file, as after a disaster. It runs in a process of its own, so that the
//! memory of a second store is given back, and a crash of it is only a result.

use std::path::Path;
use std::process::Stdio;

use anyhow::{Context, bail};
use tokio::io::AsyncWriteExt;

use super::recovery_file::RecoveryFile;

pub(super) async fn run(recovery: &RecoveryFile, data: &Path) -> anyhow::Result<()> {
    // On the disk that is known to be large enough for one store. A drill that was killed has left its files there.
    let scratch = data.join("drill");
    let _ = tokio::fs::remove_dir_all(&scratch).await;
    tokio::fs::create_dir(&scratch).await?;
    let mut command = tokio::process::Command::new(local_files::own_program());
    command
        .args(["backup", "verify", "--drill", "--recovery", "/dev/stdin"])
        .env("TMPDIR", &scratch)
        .kill_on_drop(true);
    let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
    child.stdin.take().context("no pipe")?.write_all(&serde_json::to_vec(recovery)?).await?;
    let output = child.wait_with_output().await?;
    let _ = tokio::fs::remove_dir_all(&scratch).await;
    if !output.status.success() {
        let errors = String::from_utf8_lossy(&output.stderr);
        let reason = errors.lines().rev().find_map(|line| line.strip_prefix("auberge: "));
        bail!("{}", reason.map_or_else(|| output.status.to_string(), str::to_owned));
    }
    Ok(())
}
