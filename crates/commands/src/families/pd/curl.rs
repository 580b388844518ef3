//! PD's HTTP API through `curl`. A call that pd-ctl can also make is translated into that pd-ctl
//! command. PD: `server/api/router.go`.

use serde_json::Value;
use sim::file::FileReader;
use sim::placement::RuleChange;
use sim::{PdCommand, RegionId, StoreId};

use crate::families::files;
use crate::families::files::rule_json::{parse_bundle, parse_group, parse_rule};
use crate::grammar::arguments::RealCommand;
use crate::grammar::syntax::{Syntax, other};
use crate::line::parse::parse;
use crate::read::error::{ParseError, Problem};
use crate::read::flags::{Flags, plain_name};
use crate::read::json::{self, DocumentField};
use crate::read::shell::INLINE_FILE;
use crate::read::words::{Word, Words, number};
use crate::request::query::Query;
use crate::request::{Request, ok_command};

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    other("curl -X DELETE", "http://…/pd/api/v1/store/STORE?force", "command-destroy-store", delete)
        .replies("\"The store is set as Offline.\""),
    other("curl -X DELETE", "http://…/pd/api/v1/admin/storage/region/REGION",
        "command-delete-region-storage", delete)
        .replies("\"The region is removed from server cache and region meta storage.\""),
    other("curl -X DELETE", "http://…/pd/api/v1/admin/cache/region/REGION",
        "command-delete-region-cache", delete)
        .replies("\"The region is removed from server cache.\""),
    other("curl -X DELETE", "http://…/pd/api/v1/config/rule/GROUP/ID", "command-delete-rule",
        delete).replies("\"Delete rule successfully.\""),
    other("curl -X DELETE", "http://…/pd/api/v1/config/rule_group/GROUP",
        "command-reset-rule-group", delete).replies("\"Delete rule group successfully.\""),
    other("curl -X POST", "http://…/pd/api/v1/config/rule -d JSON", "command-set-rule",
        |words| parse_curl(Some("POST"), words)).replies("\"Update rule successfully.\""),
    other("curl -X POST", "http://…/pd/api/v1/store/STORE/state?state=Up", "command-up-store",
        |words| parse_curl(Some("POST"), words)).replies("\"The store's state is updated.\""),
    other("curl", STATUS_URL, "command-replication-status", |words| parse_curl(None, words)),
];

/// Where printed commands find the API.
pub(crate) const API: &str = "http://127.0.0.1:2379/pd/api/v1";
/// The state of DR Auto-Sync, for which pd-ctl has no command.
pub(crate) const STATUS_URL: &str = "http://pd:2379/pd/api/v1/replication_mode/status";

/// Requests, and pd-ctl's command for each. `*` is a part of the path, `$name` a field of the
/// body, and `$name?` one that may be absent.
#[rustfmt::skip]
const ROUTES: &[(&str, &str)] = &[
    ("GET cluster", "cluster"),
    ("GET labels", "label"),
    ("GET members", "member"),
    ("GET leader", "member leader show"),
    ("GET health", "health"),
    ("GET stores", "store"),
    ("GET stores/limit", "store limit"),
    ("GET store/*", "store *"),
    ("GET regions", "region"),
    ("GET region/id/*", "region *"),
    ("GET regions/store/*", "region store *"),
    ("GET regions/check/*", "region check *"),
    ("GET regions/sibling/*", "region sibling *"),
    ("GET operators", "operator show"),
    ("GET operators/*", "operator check *"),
    ("GET schedulers", "scheduler show"),
    ("GET schedulers?status=paused", "scheduler show --status paused"),
    ("GET scheduler-config/*/list", "scheduler config *"),
    ("GET config", "config show"),
    ("GET config/schedule", "config show schedule"),
    ("GET config/replicate", "config show replication"),
    ("GET config/replication-mode", "config show replication-mode"),
    ("GET config/cluster-version", "config show cluster-version"),
    ("GET config/rules", "config placement-rules show"),
    ("GET config/rules/group/*", "config placement-rules show --group *"),
    ("GET config/rules/region/*", "config placement-rules show --region *"),
    ("GET config/rule/*/*", "config placement-rules show --group * --id *"),
    ("GET config/rule_groups", "config placement-rules rule-group show"),
    ("GET config/rule_group/*", "config placement-rules rule-group show *"),
    ("GET config/placement-rule", "config placement-rules rule-bundle load --out /dev/stdout"),
    ("GET config/placement-rule/*", "config placement-rules rule-bundle get *"),
    ("GET admin/unsafe/remove-failed-stores/show", "unsafe remove-failed-stores show"),
    ("DELETE stores/remove-tombstone", "store remove-tombstone"),
    ("DELETE operators/*", "operator remove *"),
    ("DELETE schedulers/*", "scheduler remove *"),
    ("DELETE config/placement-rule/*", "config placement-rules rule-bundle delete *"),
    ("POST leader/resign", "member leader resign"),
    ("POST store/*/state?state=Offline", "store delete *"),
    ("POST store/*/weight", "store weight * $leader $region"),
    ("POST store/*/limit", "store limit * $rate $type?"),
    ("POST schedulers", "scheduler add $name $store_id?"),
    ("POST schedulers/*", "scheduler pause * $delay"),
    ("POST operators", "operator add $name $region_id? $store_id? $from_store_id? $to_store_id? \
        $source_region_id? $target_region_id?"),
];

fn delete(words: &mut Words<'_>) -> Result<Request, ParseError> {
    parse_curl(Some("DELETE"), words)
}

fn parse_curl(method: Option<&str>, words: &mut Words<'_>) -> Result<Request, ParseError> {
    parse_call(method, words).map(|(_pd_url, request)| request)
}

/// Parses curl's arguments into PD's URL and the request that the call makes of it. `method` is the
/// HTTP method if `-X METHOD` has already been consumed as part of the command's name.
pub(crate) fn parse_call(
    method: Option<&str>,
    words: &mut Words<'_>,
) -> Result<(String, Request), ParseError> {
    let flags = Flags::parse(words, &RealCommand::Curl.flags())?;
    flags.expect_at_most(1)?;
    let url = flags.positional.first().ok_or_else(|| words.expected("expect-curl"))?.word();

    // The status ports of TiDB and TiKV are not simulated.
    if [":10080/", ":20180/"].iter().any(|port| url.text.contains(port)) {
        let nearest = if url.text.contains("region") { "pd-ctl region …" } else { "metrics" };
        return Err(url.error(Problem::NotModelled(nearest.to_owned())));
    }

    // The target is the rest of the URL: the API's path and its query.
    let (pd_url, target) =
        url.text.split_once("/pd/api/v1/").ok_or_else(|| url.expected("expect-curl"))?;
    let data = flags.value("--data");
    // `-d @FILE` would read the body from a file.
    if let Some(file) = data.filter(|data| data.text.starts_with('@')) {
        return Err(file.error(Problem::NotModelled("curl -X POST … -d '{…}'".to_owned())));
    }

    // As in curl, a call without a method is a POST if it has a body, and otherwise a GET.
    let method = flags.value("--request").map(|word| word.text).or(method);
    let method = method.unwrap_or(if data.is_some() { "POST" } else { "GET" });
    let value = &data.map_or(Ok(Value::Null), json::parse)?;
    let body = DocumentField { value, argument: data.unwrap_or(url) };
    // TiDB's guides put some URLs in angle brackets.
    let target = target.trim_end_matches(['/', '>']);
    let pd_url = pd_url.trim_start_matches('<').to_owned();
    Ok((pd_url, ApiCall { method, target, url, body }.to_request()?))
}

/// An HTTP request to PD's API.
struct ApiCall<'a> {
    method: &'a str,
    /// The path and the query, after `/pd/api/v1/`.
    target: &'a str,
    url: Word<'a>,
    body: DocumentField<'a>,
}

impl ApiCall<'_> {
    /// Translates the call. Calls that need more than a template are handled here, and the rest by
    /// `ROUTES`.
    fn to_request(&self) -> Result<Request, ParseError> {
        let (path, query) = self.target.split_once('?').unwrap_or((self.target, ""));
        // PD looks only at the presence of these parameters, not at their values.
        let has = |name| query.split('&').any(|part| part.split('=').next() == Some(name));
        let id = |text| number(self.url, text, "expect-curl");
        let rules = |change| ok_command(PdCommand::Rules(change));
        let body = self.body;

        match (self.method, &path.split('/').collect::<Vec<_>>()[..]) {
            ("GET", ["replication_mode", "status"]) => Ok(Request::Query(Query::ReplicationStatus)),
            ("GET", ["stores"]) if !query.is_empty() => self.stores_by_state(query),
            ("DELETE", ["store", store]) if has("force") => {
                ok_command(PdCommand::DestroyStore(StoreId(id(store)?)))
            }
            ("DELETE", ["store", store]) => ok_command(PdCommand::DeleteStore(StoreId(id(store)?))),
            ("DELETE", ["store", store, "label"]) => self.parse_as_pd_ctl(&format!(
                "store label {} {} --delete",
                id(store)?,
                body.name()?
            )),
            ("DELETE", ["admin", "storage", "region", region]) => {
                ok_command(PdCommand::DeleteRegionStorage(RegionId(id(region)?)))
            }
            ("DELETE", ["admin", "cache", "region", region]) => {
                ok_command(PdCommand::DeleteRegionCache(RegionId(id(region)?)))
            }
            ("DELETE", ["config", "rule", group, id]) => rules(RuleChange::Delete {
                group: self.plain_name(group)?,
                id: self.plain_name(id)?,
            }),
            ("DELETE", ["config", "rule_group", id]) => {
                rules(RuleChange::DeleteGroup(self.plain_name(id)?))
            }
            ("POST", ["store", store, "state"]) if query == "state=Up" => {
                ok_command(PdCommand::UpStore(StoreId(id(store)?)))
            }
            ("POST", ["config", "rule"]) => rules(RuleChange::Set(Box::new(parse_rule(body, "")?))),
            ("POST", ["config", "rules"]) => self.rule_batch(|_rule| false),
            ("POST", ["config", "rules", "batch"]) => {
                self.rule_batch(|rule| rule["action"] == "del")
            }
            ("POST", ["config", "rule_group"]) => {
                rules(RuleChange::SetGroup(parse_group(body, "")?))
            }
            ("POST", ["config", "placement-rule"]) => {
                let file =
                    Word { text: &format!("{INLINE_FILE} {})", body.value), ..body.argument };
                files::command_with_file(FileReader::SaveBundles { partial: has("partial") }, file)
            }
            ("POST", ["config", "placement-rule", group]) if body.value["group_id"] == *group => {
                rules(RuleChange::SetBundles { bundles: vec![parse_bundle(body)?], partial: true })
            }
            ("POST", ["config"] | ["config", "schedule" | "replicate"]) if query.is_empty() => {
                self.set_config()
            }
            ("POST", ["store", store, "label"]) => {
                let force = if has("force") { "--force" } else { "" };
                self.parse_as_pd_ctl(&format!(
                    "store label {} {} {force}",
                    id(store)?,
                    label_arguments(body)?
                ))
            }
            ("POST", ["stores", "limit"]) if query.is_empty() => {
                let rate = body.get("rate").name()?;
                let kind = body.get("type").name_or_empty()?;
                self.parse_as_pd_ctl(&format!(
                    "store limit all {} {rate} {kind}",
                    label_arguments(body.get("labels"))?
                ))
            }
            ("POST", ["admin", "unsafe", "remove-failed-stores"]) => self.remove_failed_stores(),
            _ => self.translate_by_route(),
        }
    }

    fn plain_name(&self, text: &str) -> Result<String, ParseError> {
        plain_name(Word { text, ..self.url })
    }

    fn not_modelled(&self, nearest: &str) -> ParseError {
        self.url.error(Problem::NotModelled(nearest.to_owned()))
    }

    /// Parses the equivalent pd-ctl line, and reports its errors at the URL.
    fn parse_as_pd_ctl(&self, line: &str) -> Result<Request, ParseError> {
        parse(&format!("pd-ctl {line}")).map_err(|error| self.url.error(error.problem))
    }

    /// Finds the call in `ROUTES`, and fills the pd-ctl template from its path and body.
    fn translate_by_route(&self) -> Result<Request, ParseError> {
        let requested = format!("{} {}", self.method, self.target);
        let parts = |route: &'static str| route.split('/').zip(requested.split('/'));
        let matching_route = ROUTES.iter().find(|(route, _)| {
            route.split('/').count() == requested.split('/').count()
                && parts(route).all(|(known, part)| known == part || known == "*")
        });
        let Some((route, template)) = matching_route else {
            return Err(self.unknown_route_error());
        };

        // Refuse a field of the body that the template does not use, instead of ignoring it.
        if self.body.entries()?.iter().any(|(key, _)| !template.contains(&format!("${key}"))) {
            return Err(self.not_modelled("help"));
        }

        // In the template, `*` takes the next wildcard of the path, `$name` a field of the body,
        // and `$name?` a field that may be absent.
        let mut wildcard_values =
            parts(route).filter(|(known, _)| *known == "*").map(|(_, part)| part);
        let words = template.split(' ').map(|word| match word.strip_prefix('$') {
            Some(field) => match field.strip_suffix('?') {
                Some(optional) => self.body.get(optional).name_or_empty(),
                None => self.body.get(field).name(),
            },
            None if word == "*" => self.plain_name(wildcard_values.next().unwrap_or_default()),
            None => Ok(word.to_owned()),
        });
        self.parse_as_pd_ctl(&words.collect::<Result<Vec<_>, _>>()?.join(" "))
    }

    /// The error for a call that is not simulated. It suggests the pd-ctl command that shows the
    /// same kind of object.
    fn unknown_route_error(&self) -> ParseError {
        let objects = ["store", "region", "operator", "scheduler", "config"];
        match objects.into_iter().find(|name| self.target.starts_with(name)) {
            Some(name @ ("store" | "region")) => self.not_modelled(&format!("pd-ctl {name}")),
            Some(name) => self.not_modelled(&format!("pd-ctl {name} show")),
            None => self.not_modelled("help"),
        }
    }

    /// Translates `GET stores?state=N`, where N is the number of a store state.
    fn stores_by_state(&self, query: &str) -> Result<Request, ParseError> {
        let states = query.split('&').map(|part| match part {
            "state=0" => Ok("Up"),
            "state=1" => Ok("Offline"),
            "state=2" => Ok("Tombstone"),
            _ => Err(self.not_modelled("pd-ctl store")),
        });
        self.parse_as_pd_ctl(&format!(
            "store --state {}",
            states.collect::<Result<Vec<_>, _>>()?.join(",")
        ))
    }

    /// Translates a list of placement rules. Those for which `is_deleted` holds get the count 0,
    /// which marks a deletion in a batch.
    fn rule_batch(&self, is_deleted: fn(&Value) -> bool) -> Result<Request, ParseError> {
        let entries =
            self.body.list(|field| Ok((parse_rule(field, "")?, is_deleted(field.value))))?;
        let mut rules = Vec::new();
        for (mut rule, is_deletion) in entries {
            if is_deletion {
                rule.count = 0;
            } else if rule.count == 0 {
                // Unlike pd-ctl, the API does not take the count 0 for a deletion. It refuses the
                // whole list, with the same error as for this rule alone.
                return ok_command(PdCommand::Rules(RuleChange::Set(Box::new(rule))));
            }
            rules.push(rule);
        }
        ok_command(PdCommand::Rules(RuleChange::Batch(rules)))
    }

    /// Translates `POST config`. Only one option per call is supported, as in pd-ctl.
    fn set_config(&self) -> Result<Request, ParseError> {
        let [(key, value)] = &self.body.entries()?[..] else {
            return Err(self.not_modelled("pd-ctl config set … …"));
        };
        self.parse_as_pd_ctl(&format!("config set {key} {}", value.value))
    }

    /// Translates the call that starts unsafe recovery.
    fn remove_failed_stores(&self) -> Result<Request, ParseError> {
        let stores = match self.body.get("auto-detect").is_true()? {
            true => "--auto-detect".to_owned(),
            false => self.body.get("stores").list(|id| Ok(id.value.to_string()))?.join(","),
        };
        let timeout = match self.body.get("timeout").name_or_empty()?.as_str() {
            "" => String::new(),
            // pd-ctl omits the timeout from its request if it is 300, the flag's default. So no
            // pd-ctl line sends what this call does, and the error suggests another value.
            "300" => return Err(self.not_modelled("curl … -d '{…, \"timeout\": 301}'")),
            seconds => format!("--timeout {seconds}"),
        };
        self.parse_as_pd_ctl(&format!("unsafe remove-failed-stores {stores} {timeout}"))
    }
}

/// Labels as pd-ctl takes them: keys and values in turn.
fn label_arguments(labels: DocumentField<'_>) -> Result<String, ParseError> {
    labels.entries()?.iter().map(|(key, value)| Ok(format!("{key} {} ", value.name()?))).collect()
}
