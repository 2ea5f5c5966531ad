//! Differences between two sets of cluster settings: shown to operators before a change, in the audit log, and on nodes
//! whose settings file differs from the cluster.

use std::collections::BTreeSet;
use std::fmt;

use serde::{Deserialize, Serialize};

use super::Settings;
use crate::SERVICE;

/// A setting with two values.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, derive_more::Display)]
#[display("{}: {} → {}", self.setting, self.from, self.to)]
pub struct Difference {
    pub setting: Setting,
    /// The current value.
    pub from: SettingValue,
    /// The requested value.
    pub to: SettingValue,
}

/// A setting of the cluster or of a service. `Display` has its path: `services.pdf.replicas`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, derive_more::Display)]
pub enum Setting {
    #[display("cluster.replace_after")]
    ReplaceAfter,
    #[display("services.{service}.shards")]
    Shards { service: String },
    #[display("services.{service}.replicas")]
    Replicas { service: String },
    #[display("services.{service}.only_on")]
    OnlyOn { service: String },
    #[display("services.{service}.never_with")]
    NeverWith { service: String },
}

/// The value of a setting.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum SettingValue {
    Secs(u32),
    Number(u32),
    /// Labels of nodes, sorted; any node if empty.
    Labels(BTreeSet<String>),
    /// Services, sorted.
    Services(BTreeSet<String>),
}

impl fmt::Display for SettingValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let listed =
            |names: &BTreeSet<String>| names.iter().map(String::as_str).collect::<Vec<_>>().join(", ");
        match self {
            Self::Secs(secs) => write!(f, "{secs}s"),
            Self::Number(number) => write!(f, "{number}"),
            Self::Labels(labels) if labels.is_empty() => f.write_str("anywhere"),
            Self::Services(services) if services.is_empty() => f.write_str("nobody"),
            Self::Labels(names) | Self::Services(names) => f.write_str(&listed(names)),
        }
    }
}

impl Settings {
    /// The differences between these settings and `asked`; empty if they are equal.
    pub fn differences(&self, asked: &Self) -> Vec<Difference> {
        let mut found = Vec::new();
        let mut differ = |setting: Setting, from: SettingValue, to: SettingValue| {
            if from != to {
                found.push(Difference { setting, from, to });
            }
        };
        let replace_after = |settings: &Self| SettingValue::Secs(settings.replace_after_secs);
        differ(Setting::ReplaceAfter, replace_after(self), replace_after(asked));
        let names: BTreeSet<&String> = self.services.keys().chain(asked.services.keys()).collect();
        for service in names.into_iter().cloned() {
            let from = self.of(&service);
            let to = asked.of(&service);
            let number = |number: u32| SettingValue::Number(number);
            // The order in a settings file has no meaning.
            let set = |names: Vec<String>| names.into_iter().collect();
            let shards = Setting::Shards { service: service.clone() };
            let replicas = Setting::Replicas { service: service.clone() };
            // The directory need not be listed.
            let unlisted = u32::from(service == SERVICE);
            let shards_of =
                |settings: &Self| settings.services.get(&service).map_or(unlisted, |of| of.shards.into());
            differ(shards, number(shards_of(self)), number(shards_of(asked)));
            differ(replicas, number(from.replicas.into()), number(to.replicas.into()));
            let labels = |names| SettingValue::Labels(set(names));
            differ(Setting::OnlyOn { service: service.clone() }, labels(from.only_on), labels(to.only_on));
            let services = |names| SettingValue::Services(set(names));
            differ(Setting::NeverWith { service }, services(from.never_with), services(to.never_with));
        }
        found
    }
}
