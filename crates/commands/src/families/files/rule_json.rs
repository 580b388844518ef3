//! Placement rules in PD's JSON, read and written. PD: `pkg/schedule/placement/rule.go`.

use serde_json::{Value, json};
use sim::placement::{LabelConstraint, LabelOp, Rule, RuleBundle, RuleGroup, RuleRole};
use sim::region::Key;

use crate::read::error::{ParseError, Problem};
use crate::read::json::DocumentField;

/// Parses a placement rule. `group` applies if it has no `group_id`: the ID of the enclosing
/// bundle, or empty.
pub(crate) fn parse_rule(field: DocumentField<'_>, group: &str) -> Result<Rule, ParseError> {
    if !field.value.is_object() {
        return Err(field.expected("expect-json-object"));
    }
    // Witnesses, and deleting rules by a prefix, are not simulated.
    if field.get("is_witness").is_true()? || field.get("delete_by_id_prefix").is_true()? {
        let nearest = "pd-ctl config placement-rules show".to_owned();
        return Err(field.argument.error(Problem::NotModelled(nearest)));
    }

    let key = |key: DocumentField<'_>| {
        Key::from_hex(key.name_or_empty()?).ok_or_else(|| key.expected("expect-hex-key"))
    };
    let count = field.get("count").number_or(0)?;
    let role = field.get("role");
    let mut known_role = RuleRole::ALL.into_iter().find(|known| role.value == known.name());
    // A count of 0 deletes the rule, which then needs no valid role.
    if known_role.is_none() && count == 0 {
        known_role = Some(RuleRole::Voter);
    }
    let group_id = field.get("group_id").name_or_empty()?;

    Ok(Rule {
        group: RuleGroup::named(if group_id.is_empty() { group } else { &group_id }),
        id: field.get("id").name_or_empty()?,
        index: field.get("index").number_or(0)?,
        overrides: field.get("override").is_true()?,
        start: key(field.get("start_key"))?,
        end: key(field.get("end_key"))?,
        role: known_role.ok_or_else(|| role.expected("expect-rule-role"))?,
        constraints: field.get("label_constraints").list(parse_constraint)?,
        location_labels: field.get("location_labels").list(DocumentField::name)?,
        isolation_level: field.get("isolation_level").name_or_empty()?,
        ..Rule::pd_default(count)
    })
}

fn parse_constraint(field: DocumentField<'_>) -> Result<LabelConstraint, ParseError> {
    let op = LabelOp::ALL.into_iter().find(|op| field.get("op").value == op.name());
    Ok(LabelConstraint {
        key: field.get("key").name()?,
        op: op.ok_or_else(|| field.get("op").expected("expect-label-op"))?,
        values: field.get("values").list(DocumentField::name)?,
    })
}

/// Parses a rule group. `prefix` precedes each field's name: `group_` in a bundle, and otherwise
/// nothing.
pub(crate) fn parse_group(field: DocumentField<'_>, prefix: &str) -> Result<RuleGroup, ParseError> {
    let [id, index, overrides] =
        ["id", "index", "override"].map(|name| field.get(&format!("{prefix}{name}")));
    Ok(RuleGroup { id: id.name()?, index: index.number_or(0)?, overrides: overrides.is_true()? })
}

pub(crate) fn parse_bundle(field: DocumentField<'_>) -> Result<RuleBundle, ParseError> {
    let group = parse_group(field, "group_")?;
    Ok(RuleBundle { rules: field.get("rules").list(|rule| parse_rule(rule, &group.id))?, group })
}

pub fn bundle_json(RuleBundle { group, rules }: &RuleBundle) -> Value {
    json!({
        "group_id": group.id,
        "group_index": group.index,
        "group_override": group.overrides,
        // Go prints a nil slice as `null`.
        "rules": if rules.is_empty() { Value::Null } else { rules.iter().map(rule_json).collect() },
    })
}

/// A rule as PD prints it: optional fields are left out if they have their zero value.
pub fn rule_json(rule: &Rule) -> Value {
    let mut fields = json!({"group_id": rule.group.id, "id": rule.id});
    if rule.index != 0 {
        fields["index"] = json!(rule.index);
    }
    if rule.overrides {
        fields["override"] = json!(true);
    }
    fields["start_key"] = json!(rule.start.to_string());
    fields["end_key"] = json!(rule.end.to_string());
    fields["role"] = json!(rule.role.name());
    fields["is_witness"] = json!(false);
    fields["count"] = json!(rule.count);

    let constraint = |constraint: &LabelConstraint| {
        let mut fields = json!({"key": constraint.key, "op": constraint.op.name()});
        if !constraint.values.is_empty() {
            fields["values"] = json!(constraint.values);
        }
        fields
    };
    if !rule.constraints.is_empty() {
        let constraints = rule.constraints.iter().map(constraint);
        fields["label_constraints"] = constraints.collect();
    }
    if !rule.location_labels.is_empty() {
        fields["location_labels"] = json!(rule.location_labels);
    }
    if !rule.isolation_level.is_empty() {
        fields["isolation_level"] = json!(rule.isolation_level);
    }
    fields
}
