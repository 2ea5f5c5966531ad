//! Reads and validates the cancellation and payment terms of a rate plan.

use api_types::{CancellationRule, CancellationRuleStep, PaymentRule};
use domain::{Cancellation, CancellationStep, PaymentDue, PaymentTerms, Penalty};

use super::check::Check;
use super::read::Fields;

const HOURS_MAX: u32 = 24 * 365;
const PENALTY_NIGHTS_MAX: u8 = 60;
const CHARGE_DAYS_MAX: u16 = 365;

pub(super) fn read_cancellation(fields: &mut Fields<'_>) -> CancellationRule {
    CancellationRule {
        free_until_hours: fields.optional("free_until_hours"),
        penalty_percent: fields.optional("penalty_percent"),
        penalty_nights: fields.optional("penalty_nights"),
        steps: fields.optional_list("steps", |fields| CancellationRuleStep {
            hours_before: fields.required("hours_before"),
            penalty_percent: fields.optional("penalty_percent"),
            penalty_nights: fields.optional("penalty_nights"),
        }),
    }
}

pub(super) fn read_payment(fields: &mut Fields<'_>) -> PaymentRule {
    PaymentRule {
        due: fields.required("due"),
        percent: fields.optional("percent"),
        charge_days_before: fields.optional("charge_days_before"),
    }
}

impl Check {
    pub fn cancellation(&mut self, pointer: &str, rule: &CancellationRule) -> Cancellation {
        let free_until_hours = rule.free_until_hours;
        let is_in_range = free_until_hours.is_none_or(|hours| hours <= HOURS_MAX);
        self.that(&format!("{pointer}/free_until_hours"), is_in_range, "0 to 8760, or null");
        let penalty = self.penalty(pointer, rule.penalty_percent, rule.penalty_nights);
        let given = rule.steps.as_deref().unwrap_or_default();
        self.that(&format!("{pointer}/steps"), given.len() <= Cancellation::STEPS_MAX, "at most 5");
        let mut steps: Vec<CancellationStep> = Vec::new();
        for (index, step) in given.iter().enumerate().take(Cancellation::STEPS_MAX) {
            let (at, hours_before) = (format!("{pointer}/steps/{index}"), step.hours_before);
            self.that(&format!("{at}/hours_before"), hours_before <= HOURS_MAX, "0 to 8760");
            let previous = steps.last().map(|step| step.hours_before).or(free_until_hours);
            let is_later = previous.is_none_or(|previous| hours_before < previous);
            self.that(&format!("{at}/hours_before"), is_later, "fewer hours than the fee before it");
            let fee = self.penalty(&at, step.penalty_percent, step.penalty_nights);
            let mut earlier = steps.iter().map(|step| step.penalty).chain([penalty]);
            let member = if matches!(fee, Penalty::Nights(_)) { "penalty_nights" } else { "penalty_percent" };
            let rises = earlier.all(|earlier| can_exceed(fee, earlier));
            self.that(&format!("{at}/{member}"), rises, "higher than the fees before it");
            steps.push(CancellationStep { hours_before, penalty: fee });
        }
        Cancellation { free_until_hours, penalty, steps }
    }

    pub fn payment(&mut self, pointer: &str, rule: Option<PaymentRule>) -> PaymentTerms {
        let Some(PaymentRule { due, percent, charge_days_before }) = rule else {
            return PaymentTerms::default();
        };
        let (due, at) = (PaymentDue::from(due), format!("{pointer}/percent"));
        if due == PaymentDue::Deposit {
            self.that(&at, matches!(percent, Some(1..=100)), "a deposit needs 1 to 100 percent");
        } else {
            self.that(&at, percent.is_none(), "only with a deposit");
        }
        if let Some(days) = charge_days_before {
            let at = format!("{pointer}/charge_days_before");
            self.that(&at, due.saves_card(), "only with a deposit or a guarantee");
            self.that(&at, days <= CHARGE_DAYS_MAX, "0 to 365");
        }
        match percent.unwrap_or_default() {
            100 => PaymentTerms::default(),
            percent => PaymentTerms { due, percent, charge_days_before },
        }
    }

    fn penalty(&mut self, pointer: &str, percent: Option<u8>, nights: Option<u8>) -> Penalty {
        let at = format!("{pointer}/penalty_percent");
        self.that(&at, percent.or(nights).is_some(), "missing: give it or `penalty_nights`");
        let (percent, nights) = (percent.unwrap_or_default(), nights.unwrap_or_default());
        self.that(&at, percent <= 100, "0 to 100");
        let at = format!("{pointer}/penalty_nights");
        self.that(&at, nights <= PENALTY_NIGHTS_MAX, "0 to 60");
        self.that(&at, percent == 0 || nights == 0, "a fee is in percent or in nights, not both");
        if nights > 0 { Penalty::Nights(nights) } else { Penalty::Percent(percent) }
    }
}

/// Whether a fee is higher than another for some stay. Percent and nights compare differently for each length of stay.
fn can_exceed(fee: Penalty, earlier: Penalty) -> bool {
    match (fee, earlier) {
        (Penalty::Percent(fee), Penalty::Percent(earlier))
        | (Penalty::Nights(fee), Penalty::Nights(earlier)) => fee > earlier,
        (Penalty::Nights(_), Penalty::Percent(earlier)) => earlier < 100,
        (Penalty::Percent(fee), Penalty::Nights(_)) => fee > 0,
    }
}

#[cfg(test)]
mod tests {
    use domain::RatePlan;
    use serde_json::{Value, json};

    use super::super::{PropertyCreate, hotel_of_json, validate};
    use super::*;

    fn line(member: &str, value: Value) -> String {
        let mut plan = json!({"name": "Flexible", "amount": 12000, "cancellation": {"penalty_percent": 80}});
        plan[member] = value;
        json!({"reference": "grand", "name": "Grand", "city": "München", "country": "DE", "latitude": 48.1,
            "longitude": 11.6, "time_zone": "Europe/Berlin", "currency": "EUR",
            "room_types": [{"name": "Double", "sleeps": 2, "rooms": 10, "rate_plans": [plan]}]})
        .to_string()
    }

    /// The rate plan, which has to be the same after it is written and validated again.
    fn plan(member: &str, value: Value) -> RatePlan {
        let hotel = hotel_of_json(&line(member, value)).unwrap().hotel;
        assert_eq!(validate(&PropertyCreate::from(&hotel)).unwrap(), hotel);
        hotel.room_types[0].rate_plans[0].clone()
    }

    #[test]
    fn terms_are_read_and_an_import_without_payment_terms_keeps_them() {
        for rule in [json!({"penalty_nights": 1}), json!({"penalty_nights": 1, "penalty_percent": 0})] {
            assert_eq!(plan("cancellation", rule).cancellation.penalty, Penalty::Nights(1));
        }
        let rule = json!({"free_until_hours": 72, "penalty_nights": 1,
            "steps": [{"hours_before": 24, "penalty_percent": 100}]});
        let step = CancellationStep { hours_before: 24, penalty: Penalty::Percent(100) };
        assert_eq!(plan("cancellation", rule).cancellation.steps, [step]);
        assert_eq!(
            plan("payment", json!({"due": "deposit", "percent": 100})).payment,
            PaymentTerms::default()
        );
        let rule = json!({"due": "deposit", "percent": 30, "charge_days_before": 7});
        let deposit = PaymentTerms { due: PaymentDue::Deposit, percent: 30, charge_days_before: Some(7) };
        assert_eq!(plan("payment", rule.clone()).payment, deposit);

        let stored = hotel_of_json(&line("payment", rule)).unwrap().hotel;
        for (rule, expected) in [(Value::Null, deposit), (json!({"due": "now"}), PaymentTerms::default())] {
            let hotel = hotel_of_json(&line("payment", rule)).unwrap().applied_to(&stored);
            assert_eq!(hotel.room_types[0].rate_plans[0].payment, expected);
        }
    }

    #[test]
    fn terms_that_cannot_work_are_refused_by_field() {
        let steps = |steps: &[(u32, u8)]| {
            let step =
                |(hours, percent): &(u32, u8)| json!({"hours_before": hours, "penalty_percent": percent});
            json!({"free_until_hours": 72, "penalty_percent": 20, "steps": steps.iter().map(step).collect::<Value>()})
        };
        for (pointer, value) in [
            ("payment/due", json!({"due": "later"})),
            ("payment/percent", json!({"due": "deposit"})),
            ("payment/percent", json!({"due": "deposit", "percent": 101})),
            ("payment/percent", json!({"due": "guarantee", "percent": 30})),
            ("payment/charge_days_before", json!({"due": "at_hotel", "charge_days_before": 3})),
            ("cancellation/penalty_percent", json!({"free_until_hours": 24})),
            ("cancellation/penalty_nights", json!({"penalty_percent": 10, "penalty_nights": 1})),
            ("cancellation/steps/0/hours_before", steps(&[(72, 50)])),
            ("cancellation/steps/1/hours_before", steps(&[(24, 50), (48, 80)])),
            ("cancellation/steps/1/penalty_percent", steps(&[(48, 80), (24, 50)])),
            ("cancellation/steps", steps(&[(6, 30), (5, 40), (4, 50), (3, 60), (2, 70), (1, 80)])),
        ] {
            let faults = hotel_of_json(&line(pointer.split('/').next().unwrap(), value)).unwrap_err();
            let pointers: Vec<_> = faults.into_iter().map(|fault| fault.pointer).collect();
            assert_eq!(pointers, [format!("/room_types/0/rate_plans/0/{pointer}")]);
        }
    }
}
