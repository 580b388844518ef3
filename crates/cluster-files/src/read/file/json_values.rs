//! Recognises each JSON value by its fields, and adds it to what has been read.
//!
//! The parser offers list elements one by one, and last the top-level value: the *answer* to one
//! command. Each `handle_...` method returns whether it *consumed* its value, which then is no
//! longer among its parent's children. A list is *cut* if a part of it is missing.
//!
//! `self.origin` is the command, or else the file name, that says what an answer is about. A
//! *masked* file is an anonymised export that this crate has written.

use sim::placement::Rule;
use sim::store::StoreStatus;

use super::FileParser;
use crate::errors::KnownError;
use crate::metadata::{EndLine, FIRST_VERSIONED_FORMAT, FORMAT_VERSION, MetadataLine};
use crate::problem::{ContentKind, DamageCause, ListKind};
use crate::read::merge::pd_members::PdMemberEntry;
use crate::read::origin::list_command::PdList;
use crate::read::parsed_region::ParsedRegion;
use crate::read::pd_ctl::{pd, settings};
use crate::read::syntax::json::Value;
use crate::read::syntax::log_line::LogLine;
use crate::read::syntax::table::PrintedRow;
use crate::read::syntax::units;
use crate::read::{PdAnswer, insert_max, tikv_ctl, to_printable, tool_errors};
use crate::{PartialList, Problem, RecoveryStage};

/// The contents of the current answer's elements so far.
#[derive(Default)]
pub(crate) struct AnswerContents {
    has_store_up: bool,
    has_store_in_service: bool,
    has_tombstone: bool,
    has_rows: bool,
    members: Vec<PdMemberEntry>,
    rules: Vec<Rule>,
}

/// Whether the reader is inside a masked file, which begins with a line that gives its format.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum MaskedState {
    Unmasked,
    /// The end line has not been read yet.
    Open,
    /// It has a later format, and is not read further.
    NewerFormat,
}

/// Whether a value is a line of a log, as a string or as an object of the JSON format.
fn is_line_of_log(value: Value<'_>) -> bool {
    let Some(text) = value.text() else {
        // Collectors rename the time, to `@timestamp` for example.
        return ["level", "message"].iter().all(|name| value.get(name).is_some());
    };
    let text = String::from_utf8_lossy(text);
    let line = LogLine::parse(text.trim_start());
    line.level.is_some() && line.time_ms.is_some()
}

impl FileParser<'_> {
    /// Passes a value to the handler that its first distinctive field selects. Returns whether the
    /// value was consumed.
    pub(crate) fn handle_value(&mut self, value: Value<'_>) -> bool {
        let handler = value.children().find_map(|member| match member.name() {
            b"peers" | b"peer_stores" => {
                Some(FileParser::handle_region as fn(&mut Self, Value<'_>) -> bool)
            }
            b"store" | b"address" | b"addr" | b"state_name" => Some(FileParser::handle_store),
            b"stores" | b"regions" | b"region_infos" => Some(FileParser::handle_list),
            b"region_local_state" => Some(FileParser::handle_replica),
            b"rule" | b"group_id" => Some(FileParser::handle_rule),
            // A rule group has at most an ID, an index and `override`. PD's own has only its ID.
            b"index" | b"override"
                if value.get("id").is_some() && value.children().count() <= 3 =>
            {
                Some(FileParser::handle_rule)
            }
            b"id" if member.text() == Some(b"pd") && value.children().count() == 1 => {
                Some(FileParser::handle_rule)
            }
            b"client_urls" | b"peer_urls" => Some(FileParser::handle_pd_member),
            b"members" => Some(FileParser::handle_pd_member_list),
            b"ports" => Some(FileParser::handle_json_node),
            b"cluster_meta" => Some(FileParser::handle_json_display),
            b"info" => Some(FileParser::handle_recovery_stage),
            b"regionscope" => Some(FileParser::handle_metadata_line),
            // A client names columns as the query does. PD has `store_id` and `region_id`, too.
            b"STORE_ID" | b"REGION_ID" | b"TABLE_ID" | b"TIDB_TABLE_ID" | b"TIDB_PARTITION_ID"
            | b"peer_id" | b"epoch_version" | b"table_id" | b"tidb_table_id"
            | b"tidb_partition_id" => Some(FileParser::handle_json_row),
            _ => None,
        });

        let mut is_consumed = match handler {
            Some(handle) => handle(self, value),
            // A top-level string has no fields, but may be a line of a recovery stage.
            None => value.is_outermost() && self.handle_recovery_line(value),
        };
        if value.is_outermost() {
            is_consumed = self.finish_answer(value, is_consumed);
        }
        self.is_used |= is_consumed;
        is_consumed
    }

    /// Finishes an answer after its elements were offered. `is_consumed` says that a handler took
    /// the top-level value itself. Returns whether that value is of use.
    fn finish_answer(&mut self, value: Value<'_>, is_consumed: bool) -> bool {
        let AnswerContents { has_rows, members, rules, .. } =
            std::mem::take(&mut self.current_answer);
        // A partial list of PD members says nothing about their majority. Outside the brackets of a
        // list, only the command can show that no member is missing.
        let is_lone_member = value.get("member_id").or(value.get("client_urls")).is_some();
        let may_lack_members = self.origin.may_filter(PdList::Members)
            || (is_lone_member && !self.origin.prints_single_entries());
        if value.is_complete() && may_lack_members {
            // A filtered list is ignored, but a member that is down still rules out "healthy".
            self.is_cut |= members.iter().any(PdMemberEntry::is_down);
            if members.iter().any(PdMemberEntry::has_health) {
                self.reader.filtered_lists.insert(PartialList::PdMembers);
            }
        } else if value.is_complete() {
            if members.iter().any(PdMemberEntry::has_health) {
                self.reader.pd_answers.insert(PdAnswer::Health);
            } else if !members.is_empty() {
                self.reader.pd_answers.insert(PdAnswer::Members);
            }
            self.reader.pd_members.add_answer(members);
        } else {
            // A cut list of members is a failed export. So is a file with an export's name that
            // ends before any list begins.
            let is_cut_export = self.current_list.is_none() && self.origin.is_named_like_export();
            self.is_cut |= !members.is_empty() || is_cut_export;
        }

        // Rows and rules come in a bare array without a `count`, so only a missing end shows a cut.
        // Check children, too: an exporter may put the rows into a member named after the query.
        let is_complete = value.is_complete() && value.children().all(Value::is_complete);
        let is_row_or_rule_list = !is_consumed && (has_rows || !rules.is_empty());
        if is_row_or_rule_list && !is_complete {
            self.note_cut(value.line());
        }

        // Only an unfiltered array whose elements were all consumed can be the list of all rules.
        let is_filtered = self.origin.may_filter(PdList::Rules)
            || self.origin.command_contains_any(&["--group", "--region", "--id", "/rules/"]);
        if is_filtered && !rules.is_empty() {
            self.reader.filtered_lists.insert(PartialList::Rules);
        }
        let are_all_consumed = value.children().next().is_none();
        if value.is_array() && are_all_consumed && !is_filtered && !rules.is_empty() {
            self.reader.pd_answers.insert(PdAnswer::Rules);
            self.listed_rules.extend(rules);
        }

        let is_used = is_consumed || self.handle_other_answer(value);
        if !self.origin.prints_single_entries() {
            self.origin.end_answer();
        }
        is_used
    }

    /// Handles an answer that no field identified: settings, an empty list that its command
    /// explains, or a known error. Anything else is counted as unused.
    fn handle_other_answer(&mut self, value: Value<'_>) -> bool {
        let unchecked = settings::unchecked_setting(value);
        if let Some(subject) = unchecked {
            self.logs.current().tool_messages.push(subject.message());
        }
        if let Some(parsed) = settings::parse_settings(value, &self.origin) {
            self.reader.pd_answers.extend(parsed.answer_kind());
            self.reader.settings.add(parsed);
            return true;
        }
        if unchecked.is_some() {
            return true;
        }

        let has_no_elements = value.children().next().is_none() && value.consumed_count() == 0;
        let is_empty_array = value.is_array() && value.is_complete() && has_no_elements;
        let is_empty = is_empty_array || value.text() == Some(b"null");
        // An empty `tiflash_replica` says that no table has replicas, unless the query filters it.
        if is_empty && self.origin.mentions("tiflash") && self.origin.mentions("replica") {
            self.has_tiflash_replicas |= !self.origin.is_filtered_query();
            return true;
        }
        // Before the first recovery, PD has no stages to show.
        if is_empty
            && (self.origin.mentions("recovery") || self.origin.mentions("remove-failed-stores"))
        {
            return true;
        }

        // Ansible and similar tools wrap the output of a command in JSON.
        let mut has_repair = false;
        for text in value.subtree().filter_map(Value::text) {
            for line in String::from_utf8_lossy(text).lines() {
                has_repair |= self.logs.current().offline_repairs.handle_plain_line(line);
            }
        }
        if has_repair {
            return true;
        }

        if value.subtree().any(is_line_of_log) {
            self.packed_log_line.get_or_insert(value.line());
            return false;
        }

        // `as_leader` marks the output of `pd-ctl hot read` and `hot write`, which is about load
        // and outside the simulation. curl prints errors as JSON strings.
        let error = tool_errors::error_in_object(value);
        let message = error.clone().or_else(|| value.string());
        let known = match value.get("as_leader") {
            Some(_) => KnownError::from_key("outside-load"),
            None => message.as_deref().and_then(KnownError::find_in_line),
        };
        if let Some(known) = known {
            self.logs.current().tool_messages.push(known.message());
            return true;
        }
        self.has_failed_command |=
            error.is_some() || message.as_deref().is_some_and(tool_errors::is_error_of_pd);

        let is_store_limits = value.children().any(|store| store.get("add-peer").is_some());
        self.note_unused(match value.text() {
            _ if is_store_limits => ContentKind::StoreLimits,
            _ if is_empty => ContentKind::EmptyAnswer,
            Some(_) => ContentKind::Text,
            None => ContentKind::Json,
        });
        false
    }

    /// Adds a Region from PD's JSON, or notes that it is unreadable.
    fn handle_region(&mut self, value: Value<'_>) -> bool {
        self.current_list = Some(ListKind::Regions);
        match pd::parse_region(value) {
            Some(mut parsed) => {
                // PD omits empty fields, and a filter may have dropped full ones.
                if self.origin.may_drop_fields() {
                    parsed.has_peer_status &= pd::names_peer_status(value);
                }
                // For a masked file, a lack of peer status was already recorded as a problem when
                // the file was written, so do not report it again.
                parsed.is_masked = self.masked_state == MaskedState::Open;
                parsed.has_peer_status |= parsed.is_masked;
                // The current file is the last one. Its index tells exports of two moments apart.
                parsed.pd_file_index = u32::try_from(self.reader.file_names.len() - 1).ok();
                self.reader.regions.push(parsed);
            }
            None => self.note_unreadable_value(ListKind::Regions, value),
        }
        self.note_if_truncated(value);
        true
    }

    /// Notes an unreadable entry, and the damage if a number in it has an exponent.
    fn note_unreadable_value(&mut self, list: ListKind, value: Value<'_>) {
        self.note_unreadable(list, value.line());
        if value.literals().any(units::has_exponent) {
            self.note_damage(DamageCause::Exponent, value.line());
        }
    }

    /// Notes a cut if a top-level entry has no end, because more entries may have followed.
    fn note_if_truncated(&mut self, value: Value<'_>) {
        if value.is_outermost() && !value.is_complete() {
            self.note_cut(value.line());
        }
    }

    /// Adds a store from PD's JSON, or from a row of `tikv_store_status` that was saved as JSON.
    fn handle_store(&mut self, value: Value<'_>) -> bool {
        if value.get("store_state_name").is_some() {
            return self.handle_json_row(value);
        }
        let Some(store) = pd::parse_store(value) else { return false };
        self.current_list = Some(ListKind::Stores);
        // The states in a list show which list it is: that of all stores, or that of Tombstones.
        if !value.is_outermost() {
            self.current_answer.has_store_up |= store.status == Some(StoreStatus::Up);
            let is_tombstone = store.status == Some(StoreStatus::Tombstone);
            self.current_answer.has_tombstone |= is_tombstone;
            self.current_answer.has_store_in_service |= !is_tombstone;
        }
        // Only a recent heartbeat shows PD's present offset, which summer time changes.
        if store.status == Some(StoreStatus::Up) {
            let offset = &mut self.reader.snapshot.pd_utc_offset_s;
            *offset = (*offset).max(pd::utc_offset_s(value));
            // jq may print the stores that it selects without the list around them.
            self.reader.stores.has_filtered_list |= self.origin.selects_entries();
        }
        self.reader.stores.add(store, pd::local_heartbeat(value));
        self.note_if_truncated(value);
        true
    }

    /// Handles the object around a list of stores or Regions, whose elements were offered before.
    /// Notes if the list is cut, or has fewer entries than its `count` says. Returns false if the
    /// object turns out to have no such list.
    fn handle_list(&mut self, value: Value<'_>) -> bool {
        let count = value.get("count").and_then(Value::number);
        // Go prints an empty list as `null`, so only the count shows it.
        let mut is_list = count == Some(0);
        if is_list && self.is_tombstone_answer(value) {
            // The list of Tombstones is known, although it is empty.
            self.reader.snapshot.has_tombstones = true;
        }

        self.reader.snapshot.has_empty_region_list |= is_list && self.is_region_answer(value);

        let lists = [
            ("stores", ListKind::Stores),
            ("regions", ListKind::Regions),
            ("region_infos", ListKind::Regions),
        ];
        for (name, kind) in lists {
            // A string or number under this name is no list.
            let Some(list) = value.get(name).filter(|list| list.text().is_none()) else { continue };
            is_list = true;
            self.current_list = Some(kind);
            if kind == ListKind::Stores {
                self.check_store_list(list, count);
            } else if name == "regions" && self.is_region_answer(value) {
                self.reader.pd_answers.insert(PdAnswer::Regions);
            }

            let read = list.len();
            if let Some(count) = count
                && read < count
            {
                let place = self.file_line(value.line());
                let problem = Problem::CountTooHigh { of: kind, place, count, read };
                self.short_lists.entry(kind).or_insert(problem);
            } else if !list.is_complete() {
                self.note_cut(value.line());
            }
        }
        is_list
    }

    /// Whether an answer may be that of `pd-ctl region`, and not of one of its filters.
    fn is_region_answer(&self, value: Value<'_>) -> bool {
        let filters = ["check", "peer", "store", "key", "sibling", "empty", "jq"];
        value.children().any(|member| member.name() == b"regions")
            && self.masked_state == MaskedState::Unmasked
            && !self.origin.may_filter(PdList::Regions)
            && !filters.iter().any(|filter| self.origin.mentions(filter))
    }

    /// Whether an answer with the count 0 is taken for that of `pd-ctl store check Tombstone`. An
    /// empty list of stores does not show which state was asked for, so Tombstone is assumed unless
    /// the command or file name mentions only another state.
    fn is_tombstone_answer(&self, value: Value<'_>) -> bool {
        // `state=1` is Offline in PD's HTTP API.
        let other_states = ["offline", "down", "disconnected", "state=1"];
        let names_other_state = other_states.iter().any(|state| self.origin.mentions(state));
        value.children().any(|member| member.name() == b"stores")
            && self.masked_state == MaskedState::Unmasked
            && !self.origin.may_filter(PdList::Stores)
            && (self.origin.mentions("tomb") || !names_other_state)
    }

    /// Notes whether a list is the complete list of stores, or of Tombstones. Entries that are
    /// still in it were not consumed, and so are unreadable. `count` is the list's stated length.
    fn check_store_list(&mut self, list: Value<'_>, count: Option<u64>) {
        let mut is_complete = list.is_complete() && count.is_none_or(|count| count <= list.len());
        let is_whole_object = |entry: &Value<'_>| entry.text().is_none() && entry.is_complete();
        for entry in list.children().filter(is_whole_object) {
            self.note_unreadable_value(ListKind::Stores, entry);
            is_complete = false;
        }

        let AnswerContents { has_store_up, has_store_in_service, has_tombstone, .. } =
            std::mem::take(&mut self.current_answer);
        // A list without an Up store was filtered by state, even if its command is not shown.
        let is_filtered = self.origin.filters_stores();
        if has_store_in_service && !is_filtered {
            self.reader.pd_answers.insert(PdAnswer::Stores);
        } else if has_tombstone {
            self.reader.pd_answers.insert(PdAnswer::Tombstones);
        }
        self.reader.stores.has_complete_list |= has_store_up && is_complete && !is_filtered;
        self.reader.stores.has_filtered_list |= has_store_up && is_filtered;
        self.reader.stores.has_whole_answer |= has_store_in_service && is_complete && !is_filtered;
        // A masked file says in its end line, instead, whether it has all Tombstones.
        self.reader.snapshot.has_tombstones |= has_tombstone
            && is_complete
            && !self.origin.may_filter(PdList::Stores)
            && self.masked_state == MaskedState::Unmasked;
    }

    /// Adds an element of tikv-ctl's `region_infos`: a Region as one store knows it, and its log.
    fn handle_replica(&mut self, value: Value<'_>) -> bool {
        self.current_list = Some(ListKind::Regions);
        // The store has no replica of this Region, which is not an error.
        if tikv_ctl::has_no_replica(value) {
            return true;
        }
        match tikv_ctl::parse_replica(value) {
            Some(replica) => {
                self.dump.add(&replica);
                // Only PD knows which peers are down or pending.
                self.reader.regions.push(ParsedRegion { has_peer_status: false, ..replica.parsed });
            }
            None => self.note_unreadable(ListKind::Regions, value.line()),
        }
        true
    }

    /// Adds a placement rule, or the settings of a rule group.
    fn handle_rule(&mut self, value: Value<'_>) -> bool {
        if let Some(rule) = pd::parse_rule(value) {
            self.current_list = Some(ListKind::Rules);
            // A rule under the field `rule` is from the `rule-fits` of a Region. Those are only the
            // rules that apply to the Region, so they do not count towards a list of all rules.
            let is_from_rule_fit = value.get("rule").is_some();
            if !is_from_rule_fit {
                self.current_answer.rules.push(rule.clone());
            }
            self.reader.rules.add(rule);
            self.note_if_truncated(value);
            return true;
        }

        // These fields show a rule that could not be parsed, and not a group.
        if ["role", "start_key", "count"].iter().any(|field| value.get(field).is_some()) {
            self.note_unreadable_value(ListKind::Rules, value);
            return true;
        }

        let Some(group) = pd::parse_rule_group(value) else { return false };
        // A rule bundle has its rules inside. The readable ones were consumed before, so any that
        // remain are lost.
        let is_cut = |rules: Value<'_>| !rules.is_complete() || rules.children().next().is_some();
        if value.get("rules").is_some_and(is_cut) {
            self.current_list = Some(ListKind::Rules);
            self.note_cut(value.line());
        }
        self.reader.rules.add_group(group);
        true
    }

    /// Collects a PD member. The members count only if their answer turns out to be complete.
    fn handle_pd_member(&mut self, value: Value<'_>) -> bool {
        let Some(member) = PdMemberEntry::parse(value) else {
            // Without this member, the others could seem to be a majority.
            self.is_cut |= value.get("member_id").is_some();
            return false;
        };
        self.current_answer.members.push(member);
        if let Some(version) = value.get("binary_version").and_then(Value::string) {
            self.reader.snapshot.pd_versions.insert(version);
        }
        true
    }

    /// Handles the object around the PD members, which were consumed before.
    fn handle_pd_member_list(&mut self, _: Value<'_>) -> bool {
        !self.current_answer.members.is_empty()
    }

    fn handle_recovery_stage(&mut self, value: Value<'_>) -> bool {
        let Some(stage) = pd::parse_recovery_stage(value) else { return false };
        self.recovery.push(stage);
        self.reader.pd_answers.insert(PdAnswer::Recovery);
        true
    }

    /// Keeps a `demotes peers` line of a recovery stage whose beginning was cut. Such lines are
    /// collected in a stage without a title.
    fn handle_recovery_line(&mut self, value: Value<'_>) -> bool {
        let Some(line) = value.string() else { return false };
        if !value.is_complete() || !line.contains(" demotes peers ") {
            return false;
        }
        let has_untitled_stage = self.recovery.last().is_some_and(|stage| stage.info.is_empty());
        if !has_untitled_stage {
            self.recovery.push(RecoveryStage::default());
        }
        self.recovery.last_mut().expect("one was added").details.push(line);
        true
    }

    /// Handles a row of an SQL result that was saved as a JSON object, with a member per column.
    fn handle_json_row(&mut self, value: Value<'_>) -> bool {
        // Turn the members into column names and cells, as if the row were from a printed table.
        let name = |member: Value<'_>| String::from_utf8_lossy(member.name()).into_owned();
        let cell = |member: Value<'_>| match member.string() {
            // The `LABEL` cell is JSON text that is parsed later. Take its raw bytes, because
            // `string` would replace its line breaks as control characters.
            Some(_) if member.name().eq_ignore_ascii_case(b"label") => {
                String::from_utf8_lossy(member.text().unwrap_or_default()).into_owned()
            }
            Some(text) => text,
            // A nested object or array becomes JSON text.
            None => member.to_json().to_string(),
        };

        let complete_members = || value.children().filter(|member| member.is_complete());
        let (columns, cells): (Vec<_>, Vec<_>) =
            complete_members().map(|member| (name(member), cell(member))).unzip();
        let cells: Vec<&str> = cells.iter().map(String::as_str).collect();
        let row = PrintedRow { columns: &columns, cells: &cells };
        if !self.handle_row(row, value.line()) {
            return false;
        }

        self.current_answer.has_rows = true;
        // A row outside any list is one of JSON Lines, which has no closing bracket.
        self.note_tiflash_replica_result(row, !value.is_outermost());
        let has_cut_member = complete_members().count() < value.children().count();
        if !value.is_complete() || !value.has_beginning() || has_cut_member {
            self.note_cut(value.line());
        }
        true
    }

    /// Handles a line `{"regionscope": ...}`, which only masked files have.
    fn handle_metadata_line(&mut self, value: Value<'_>) -> bool {
        if !value.is_complete() || !value.is_outermost() {
            return false;
        }
        let Some(metadata) = value.get("regionscope") else { return false };

        let snapshot = &mut self.reader.snapshot;
        match serde_json::from_value(metadata.to_json()) {
            Ok(MetadataLine::Format(FIRST_VERSIONED_FORMAT..=FORMAT_VERSION)) => {
                self.masked_state = MaskedState::Open;
                self.reader.pd_answers.extend([PdAnswer::Stores, PdAnswer::Regions]);
            }
            Ok(MetadataLine::Format(_)) => {
                self.masked_state = MaskedState::NewerFormat;
                self.note_unused(ContentKind::NewerFormat);
                return false;
            }
            Ok(MetadataLine::Notice(problem)) => snapshot.problems.push(problem),
            // A message that was found in a log before masking.
            Ok(MetadataLine::Sighting(stored)) => {
                snapshot.log_matches.extend(stored.into_log_match())
            }
            Ok(MetadataLine::End(end)) if self.masked_state == MaskedState::Open => {
                self.end_masked_file(*end)
            }
            // An end line without a format line means that the beginning was cut, and with it the
            // stored problems.
            Ok(MetadataLine::End(_)) | Err(_) => {
                self.note_unreadable(ListKind::Regions, value.line())
            }
        }
        true
    }

    /// Adds the facts that a masked file stores in its end line.
    fn end_masked_file(&mut self, mut end: EndLine) {
        end.infer_whole_lists();
        let snapshot = &mut self.reader.snapshot;
        snapshot.partial_lists.extend(end.partial_lists.into_iter().flatten());
        snapshot.are_pd_members_assumed |= end.are_pd_members_assumed;
        snapshot.has_tombstones |= end.has_tombstones;
        snapshot.has_tiflash_replicas |= end.has_tiflash_replicas;
        snapshot.has_all_rules |= end.has_all_rules;
        snapshot.logs_read += end.logs_read as usize;
        snapshot.pd_or_tidb_logs += end.pd_or_tidb_logs as usize;
        snapshot.other_logs_read += end.other_logs_read as usize;
        snapshot.quiet_logs += end.quiet_logs as usize;
        snapshot.old_logs.extend(end.old_logs.iter().map(|file| to_printable(file)));
        snapshot.old_tikv_logs += end.old_tikv_logs as usize;
        snapshot.pd_utc_offset_s = snapshot.pd_utc_offset_s.max(end.pd_utc_offset_s);
        snapshot.pd_versions.extend(end.pd_versions.iter().map(|version| to_printable(version)));
        snapshot.shows_pd_leader |= end.shows_pd_leader;
        snapshot.has_empty_region_list |= end.has_empty_region_list;
        if !end.planned_nodes.is_empty() {
            let label = |key: &str, value: &str| (to_printable(key), to_printable(value));
            snapshot.planned_nodes = end.planned_nodes.renamed(to_printable, to_printable, label);
        }

        let topology = &mut snapshot.topology;
        topology.scope = topology.scope.max(end.topology.scope);
        topology.whole_roles.extend(end.topology.whole_roles);
        topology.version =
            topology.version.take().max(end.topology.version.as_deref().map(to_printable));
        for (id, mut node) in end.topology.nodes {
            node.role_name = to_printable(&node.role_name);
            insert_max(&mut topology.nodes, to_printable(&id), node);
        }
        for (node, state) in end.nodes {
            if let Some(status) = pd::parse_store_status(&state) {
                snapshot.nodes.insert(node, status);
            }
        }

        // PD members of known health, members of unknown health, and those that never started.
        for (address, is_up) in end.pd_members {
            let id = end.pd_member_ids.get(&address).copied();
            let member =
                PdMemberEntry::Started { address, id, is_up: Some(is_up), uses_tls: false };
            self.reader.pd_members.add(member);
        }
        for address in end.listed_pd_members {
            let id = end.pd_member_ids.get(&address).copied();
            self.reader.pd_members.add(PdMemberEntry::Started {
                address,
                id,
                is_up: None,
                uses_tls: false,
            });
        }
        for id in end.unstarted_pd_members {
            self.reader.pd_members.add(PdMemberEntry::Unstarted(id));
        }
        for (address, ids) in end.shared_pd_addresses {
            self.reader.pd_members.add_shared_address(&address, ids);
        }
        self.reader.settings.add(end.settings);
        self.masked_state = MaskedState::Unmasked;
    }
}
