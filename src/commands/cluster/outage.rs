//! The outage report shown while groups have no majority: the impact, the parts that still work, and the steps to recover.

use std::fmt::Write;

use cluster_model::{LostGroupResponse, OutageResponse};

use super::format::count;

/// The outage in words. `options` are those of the command that the operator has typed, such as `--admin FILE`.
pub fn text(outage: &OutageResponse, options: &str) -> String {
    let mut text = String::new();
    let missing = outage.missing_nodes.join(" and ");
    let because = match missing.as_str() {
        "" => "their replicas are quarantined".to_owned(),
        missing => format!("{missing} cannot be reached"),
    };
    let have = if outage.groups.len() == 1 { "has" } else { "have" };
    let _ = writeln!(text, "{} {have} no majority, because {because}.", count(outage.groups.len(), "group"));
    let _ = match outage.working.as_slice() {
        [] => writeln!(text, "No service works."),
        working => {
            writeln!(text, "Working: {}. Not working: {}.", working.join(", "), outage.not_working.join(", "))
        }
    };
    let _ = match outage.any_of.as_slice() {
        [] if missing.is_empty() => writeln!(text, "1. See below for the cause and its remedy."),
        [] => writeln!(text, "1. Start {missing} on their disks: then nothing is lost."),
        [one] => writeln!(text, "1. Start {one} on its disk: then nothing is lost."),
        some => writeln!(
            text,
            "1. Start {} on its disk: one is enough, and then nothing is lost.",
            some.join(" or ")
        ),
    };
    if let Some(command) = next(outage, options) {
        let _ = writeln!(
            text,
            "2. Only if their disks are permanently lost: recover the groups. Data not on a remaining replica is lost.\n   \
             {command}\n   It prints the next command; with --all instead of the group it recovers all of them."
        );
    }
    text
}

/// The command that recovers the first group of which a replica remains.
pub fn next(outage: &OutageResponse, options: &str) -> Option<String> {
    let (group, on) = recoverable(outage).next()?;
    Some(format!("auberge cluster recover {} --on {on} --accept-data-loss{options}", group.group))
}

/// The groups of which a replica remains, in the order in which they are recovered, each with the node to recover it on.
pub fn recoverable(outage: &OutageResponse) -> impl Iterator<Item = (&LostGroupResponse, &str)> {
    outage.groups.iter().filter_map(|group| Some((group, group.recover_on.as_deref()?)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_text_has_the_nodes_to_start_and_the_command_that_comes_next() {
        let lost = |group: &str, on: Option<&str>| LostGroupResponse {
            group: group.to_owned(),
            voters: 3,
            voters_up: 1,
            needed: 2,
            recover_on: on.map(str::to_owned),
        };
        let strings = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect::<Vec<_>>();
        let mut outage = OutageResponse {
            groups: vec![lost("directory/0", None), lost("auth/0", Some("n1"))],
            missing_nodes: strings(&["n2", "n3"]),
            any_of: strings(&["n2", "n3"]),
            working: strings(&["pdf"]),
            not_working: strings(&["auth", "directory"]),
        };
        let shown = text(&outage, " --admin a.json");
        assert!(
            shown.starts_with("2 groups have no majority, because n2 and n3 cannot be reached."),
            "{shown}"
        );
        for part in [
            "Working: pdf. Not working: auth, directory.",
            "Start n2 or n3 on its disk",
            "auberge cluster recover auth/0 --on n1 --accept-data-loss --admin a.json",
        ] {
            assert!(shown.contains(part), "{part}: {shown}");
        }
        (outage.any_of, outage.working) = (Vec::new(), Vec::new());
        let shown = text(&outage, "");
        assert!(
            shown.contains("No service works.") && shown.contains("Start n2 and n3 on their disks"),
            "{shown}"
        );
    }
}
