//! `auberge upgrade --undo`: returns a stopped single machine to the release before its last upgrade.

use std::path::Path;

use anyhow::bail;
use server::backups::catalogue::readable;
use server::upgrade::undo::Undo;

/// Says what would be lost, and goes on only if that is nothing or `yes` is set. Blocks.
pub fn run(data: &Path, yes: bool, dry_run: bool) -> anyhow::Result<()> {
    let undo = Undo::plan(data)?;
    let from = undo.upgrade.from.clone();
    let at = readable(undo.upgrade.at);
    println!("This returns {} to Auberge {from}, as it was on {at}.", data.display());
    if undo.upgrade.is_backup_incomplete {
        println!(
            "That upgrade followed a crash, with --replay-with-new-rules. So the last minutes BEFORE that time are lost as well, with their bookings."
        );
    }
    if undo.upgrade.is_being_undone() {
        println!(
            "It completes an undo that was interrupted. Everything since then is lost, as was accepted at that time."
        );
    } else if undo.lost.is_empty() {
        println!("Nothing has happened since.");
    } else {
        println!("Everything since then is lost, including bookings, payments and invoices:");
        for (service, changes) in &undo.lost {
            let changes =
                changes.map_or_else(|| "an unknown number of".to_owned(), |count| count.to_string());
            println!("  {service}: {changes} changes");
        }
    }
    if dry_run {
        return Ok(());
    }
    if (!undo.lost.is_empty() || undo.upgrade.is_backup_incomplete) && !yes {
        bail!("nothing was changed: add --yes to accept the loss");
    }
    let undone = undo.run()?;
    println!("Done. Install Auberge {from}, and start it. Everyone has to sign in again.");
    if let Some(file) = undone {
        println!(
            "Card payments of the lost period are read from the bank, and listed for staff at /operate.\n\
             To look up anything else, restore {} into another directory with this program.\n\
             Repeat the erasures of that period with `auberge privacy erase`.",
            file.display()
        );
    }
    Ok(())
}
