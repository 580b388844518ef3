//! What each JSON value adds. Its kind is known by one of its fields.

use sim::placement::Rule;
use sim::store::StoreStatus;

use super::file::File;
use super::json::Value;
use super::line::Kind;
use super::members::Member;
use super::regions::Found;
use super::table::PrintedRow;
use super::{pd, settings, tikv_ctl, units};
use crate::errors::Known;
use crate::marks::{FIRST_MARKED, FORMAT, Mark};
use crate::problem::{Cause, ListOf};
use crate::{Problem, RecoveryStage};

/// What the outermost value has had in it so far.
#[derive(Default)]
pub(super) struct List {
    has_store_up: bool,
    has_tombstone: bool,
    has_rows: bool,
    members: Vec<Member>,
    rules: Vec<Rule>,
}

/// Whether the file is a masked file with a version mark.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Masked {
    No,
    /// Its last line has not been read.
    Open,
    /// It has a later format, and is not read further.
    Newer,
}

impl File<'_> {
    /// Takes in a piece of JSON. Returns whether it is of a known kind.
    pub(super) fn value(&mut self, value: Value<'_>) -> bool {
        let known = value.children().find_map(|member| match member.name() {
            b"peers" | b"peer_stores" => Some(File::region as fn(&mut Self, Value<'_>) -> bool),
            b"store" | b"address" | b"addr" | b"state_name" => Some(File::store),
            b"stores" | b"regions" | b"region_infos" => Some(File::list),
            b"region_local_state" => Some(File::replica),
            b"rule" | b"group_id" => Some(File::rule),
            b"index" | b"override"
                if value.get("id").is_some() && value.children().count() <= 3 =>
            {
                Some(File::rule)
            }
            b"id" if member.text() == Some(b"pd") && value.children().count() == 1 => {
                Some(File::rule)
            }
            b"client_urls" | b"peer_urls" => Some(File::pd_member),
            b"members" => Some(File::pd_members),
            b"info" => Some(File::recovery_stage),
            b"regionscope" => Some(File::mark),
            // A client names columns as the query does. PD has `store_id` and `region_id`, too.
            b"STORE_ID" | b"REGION_ID" | b"TABLE_ID" | b"TIDB_TABLE_ID" | b"TIDB_PARTITION_ID"
            | b"peer_id" | b"epoch_version" | b"table_id" | b"tidb_table_id"
            | b"tidb_partition_id" => Some(File::json_row),
            _ => None,
        });
        let mut is_taken = match known {
            Some(take) => take(self, value),
            None => value.is_outermost() && self.recovery_line(value),
        };
        if value.is_outermost() {
            is_taken = self.end_of_answer(value, is_taken);
        }
        self.is_used |= is_taken;
        is_taken
    }

    /// The outermost value, whose elements were taken before. Returns whether it is of use.
    fn end_of_answer(&mut self, value: Value<'_>, mut is_taken: bool) -> bool {
        let List { has_rows, members, rules, .. } = std::mem::take(&mut self.current);
        // A part of the members says nothing about their majority.
        if value.is_whole() {
            members.into_iter().for_each(|member| self.all.members.add(member));
        } else if !members.is_empty() || self.list.is_none() && self.origin.is_export() {
            self.is_cut = true;
        }
        // An exporter may put the rows into a member with the query for a name.
        let is_whole = value.is_whole() && value.children().all(Value::is_whole);
        let is_list = !is_taken && (has_rows || !rules.is_empty());
        if is_list && !is_whole {
            self.note_cut(value.line());
        }
        let is_filtered = self.origin.command_has(&["--group", "--region", "--id", "/rules/"]);
        if value.is_array() && value.children().next().is_none() && !is_filtered {
            self.listed_rules.extend(rules);
        }
        if !is_taken && let Some(stated) = settings::stated(value, &self.origin) {
            self.all.settings.add(stated);
            is_taken = true;
        }
        let is_empty = value.is_array() && is_whole && value.children().next().is_none();
        let is_empty = is_empty && value.taken() == 0 || value.text() == Some(b"null");
        if !is_taken && is_empty {
            is_taken = self.origin.says("tiflash") && self.origin.says("replica");
            self.has_replicas |= is_taken && !self.origin.is_filtered_query();
            // Before the first recovery, PD has no stages to show.
            is_taken |= self.origin.says("recovery") || self.origin.says("remove-failed-stores");
        }
        // `pd-ctl hot read` and `hot write` have this field, and curl prints errors as JSON texts.
        let known = match value.get("as_leader") {
            Some(_) => Known::named("outside-load"),
            None => value.string().and_then(|text| Known::in_line(&text)),
        };
        if !is_taken && let Some(known) = known {
            self.log.add_plain(known.message(), None);
            is_taken = true;
        }
        if !is_taken {
            let is_of_limits = value.children().any(|store| store.get("add-peer").is_some());
            self.note_other(match value.text() {
                _ if is_of_limits => Kind::StoreLimits,
                _ if is_empty => Kind::EmptyAnswer,
                Some(_) => Kind::Text,
                None => Kind::Json,
            });
        }
        self.origin.answered();
        is_taken
    }

    fn region(&mut self, value: Value<'_>) -> bool {
        self.list = Some(ListOf::Regions);
        match pd::region(value) {
            Some(mut found) => {
                // A masked file has a notice for the Regions that came without roles or marks.
                found.is_masked = self.masked == Masked::Open;
                found.has_marks |= found.is_masked;
                found.file_of_pd = u32::try_from(self.all.files.len() - 1).ok();
                self.all.regions.push(found);
            }
            None => self.note_unreadable_value(ListOf::Regions, value),
        }
        self.may_go_on(value);
        true
    }

    fn note_unreadable_value(&mut self, list: ListOf, value: Value<'_>) {
        self.note_unreadable(list, value.line());
        if value.words().any(units::has_exponent) {
            self.note_cause(Cause::Exponent, value.line());
        }
    }

    /// One that stands alone and has no end was cut from the output of a command.
    fn may_go_on(&mut self, value: Value<'_>) {
        if value.is_outermost() && !value.is_whole() {
            self.note_cut(value.line());
        }
    }

    fn store(&mut self, value: Value<'_>) -> bool {
        if value.get("store_state_name").is_some() {
            return self.json_row(value);
        }
        let Some(store) = pd::store(value) else { return false };
        self.list = Some(ListOf::Stores);
        if !value.is_outermost() {
            self.current.has_store_up |= store.status == Some(StoreStatus::Up);
            self.current.has_tombstone |= store.status == Some(StoreStatus::Tombstone);
        }
        self.all.stores.add(store, pd::local_heartbeat(value));
        self.may_go_on(value);
        true
    }

    /// The object around a list, whose elements were taken before.
    fn list(&mut self, value: Value<'_>) -> bool {
        let names = [
            ("stores", ListOf::Stores),
            ("regions", ListOf::Regions),
            ("region_infos", ListOf::Regions),
        ];
        let count = value.get("count").and_then(Value::number);
        let mut is_list = count == Some(0);
        // Go prints an empty list as `null`. It is taken for that of `store check Tombstone`,
        // unless it is known to be that of another state.
        let others = ["offline", "down", "disconnected", "state=1"];
        self.all.snapshot.has_tombstones |= is_list
            && value.children().any(|member| member.name() == b"stores")
            && self.masked == Masked::No
            && (self.origin.says("tomb") || !others.iter().any(|state| self.origin.says(state)));
        for (name, of) in names {
            let Some(list) = value.get(name).filter(|list| list.text().is_none()) else { continue };
            is_list = true;
            self.list = Some(of);
            if of == ListOf::Stores {
                self.store_list(list, count);
            }
            let (place, read) = (self.place(value.line()), list.len());
            match count {
                Some(count) if read < count => {
                    let problem = Problem::CountTooHigh { of, place, count, read };
                    self.too_short.entry(of).or_insert(problem);
                }
                Some(_) | None if !list.is_whole() => self.note_cut(value.line()),
                Some(_) | None => {}
            }
        }
        is_list
    }

    /// Notes whether a list can be that of all stores. Entries that are left in it were not read.
    fn store_list(&mut self, list: Value<'_>, count: Option<u64>) {
        let mut is_whole = list.is_whole() && count.is_none_or(|count| count <= list.len());
        for entry in list.children().filter(|entry| entry.text().is_none() && entry.is_whole()) {
            self.note_unreadable_value(ListOf::Stores, entry);
            is_whole = false;
        }
        let List { has_store_up, has_tombstone, .. } = std::mem::take(&mut self.current);
        self.all.stores.has_whole_list |= has_store_up && is_whole;
        self.all.snapshot.has_tombstones |= has_tombstone && is_whole && self.masked == Masked::No;
    }

    fn replica(&mut self, value: Value<'_>) -> bool {
        self.list = Some(ListOf::Regions);
        match tikv_ctl::replica(value) {
            _ if tikv_ctl::is_empty(value) => {}
            Some(replica) => {
                self.dump.add(&replica);
                self.all.regions.push(Found { has_marks: false, ..replica.found });
            }
            None => self.note_unreadable(ListOf::Regions, value.line()),
        }
        true
    }

    /// A rule, or a group of rules.
    fn rule(&mut self, value: Value<'_>) -> bool {
        if let Some(rule) = pd::rule(value) {
            self.list = Some(ListOf::Rules);
            // The rules in the `rule-fits` of a Region are only those that apply to it.
            self.current.rules.extend(value.get("rule").is_none().then(|| rule.clone()));
            self.all.rules.add(rule);
            self.may_go_on(value);
            return true;
        }
        if ["role", "start_key", "count"].iter().any(|field| value.get(field).is_some()) {
            self.note_unreadable_value(ListOf::Rules, value);
            return true;
        }
        let Some(group) = pd::rule_group(value) else { return false };
        let is_cut = |rules: Value<'_>| !rules.is_whole() || rules.children().next().is_some();
        if value.get("rules").is_some_and(is_cut) {
            self.list = Some(ListOf::Rules);
            self.note_cut(value.line());
        }
        self.all.rules.add_group(group);
        true
    }

    fn pd_member(&mut self, value: Value<'_>) -> bool {
        let Some(member) = Member::read(value) else {
            // Without this member, the others could seem to be a majority.
            self.is_cut |= value.get("member_id").is_some();
            return false;
        };
        self.current.members.push(member);
        true
    }

    /// The object around the members of PD, which were taken before.
    fn pd_members(&mut self, _: Value<'_>) -> bool {
        !self.current.members.is_empty()
    }

    fn recovery_stage(&mut self, value: Value<'_>) -> bool {
        let Some(stage) = pd::recovery_stage(value) else { return false };
        self.recovery.push(stage);
        true
    }

    /// A line of a stage whose beginning was cut.
    fn recovery_line(&mut self, value: Value<'_>) -> bool {
        let line = value.string().filter(|line| line.contains(" demotes peers "));
        let Some(line) = line.filter(|_| value.is_whole()) else { return false };
        if self.recovery.last().is_none_or(|stage| !stage.info.is_empty()) {
            self.recovery.push(RecoveryStage::default());
        }
        self.recovery.last_mut().expect("one was added").details.push(line);
        true
    }

    /// A row of an SQL result as an object.
    fn json_row(&mut self, value: Value<'_>) -> bool {
        let name = |member: Value<'_>| String::from_utf8_lossy(member.name()).into_owned();
        let cell = |member: Value<'_>| match member.string() {
            // This text is JSON itself, whose line breaks are no control characters in a name.
            Some(_) if member.name().eq_ignore_ascii_case(b"label") => {
                String::from_utf8_lossy(member.text().unwrap_or_default()).into_owned()
            }
            Some(text) => text,
            None => member.to_json().to_string(),
        };
        let members = || value.children().filter(|member| member.is_whole());
        let (columns, cells): (Vec<_>, Vec<_>) = members().map(|it| (name(it), cell(it))).unzip();
        let cells: Vec<&str> = cells.iter().map(String::as_str).collect();
        let row = PrintedRow { columns: &columns, cells: &cells };
        if !self.row(row, value.line()) {
            return false;
        }
        self.current.has_rows = true;
        self.note_replicas(row);
        if !value.is_whole()
            || !value.has_beginning()
            || members().count() < value.children().count()
        {
            self.note_cut(value.line());
        }
        true
    }

    /// A line that only masked files have.
    fn mark(&mut self, value: Value<'_>) -> bool {
        let mark = value.get("regionscope").filter(|_| value.is_whole() && value.is_outermost());
        let Some(mark) = mark else { return false };
        let snapshot = &mut self.all.snapshot;
        match serde_json::from_value(mark.to_json()) {
            Ok(Mark::Format(FIRST_MARKED..=FORMAT)) => self.masked = Masked::Open,
            Ok(Mark::Format(_)) => {
                self.masked = Masked::Newer;
                self.note_other(Kind::NewerFormat);
                return false;
            }
            Ok(Mark::Notice(problem)) => snapshot.problems.push(problem),
            Ok(Mark::Sighting(sighting)) => snapshot.sightings.extend(sighting.read()),
            Ok(Mark::End(end)) if self.masked == Masked::Open => {
                snapshot.has_tombstones |= end.has_tombstones;
                snapshot.has_tiflash_replicas |= end.has_tiflash_replicas;
                snapshot.has_all_rules |= end.has_all_rules;
                snapshot.logs_read += end.logs_read as usize;
                snapshot.shows_pd_leader |= end.shows_pd_leader;
                for (id, state) in &end.nodes {
                    snapshot.nodes.extend(pd::store_status(state).map(|it| (id.clone(), it)));
                }
                let health =
                    end.pd_members.into_iter().map(|(id, it)| Member::Started(id, Some(it)));
                let listed = end.listed_pd_members.into_iter().map(|id| Member::Started(id, None));
                let unstarted = end.unstarted_pd_members.into_iter().map(Member::Unstarted);
                health.chain(listed).chain(unstarted).for_each(|it| self.all.members.add(it));
                self.all.settings.add(end.settings);
                self.masked = Masked::No;
            }
            // The beginning was cut, and with it the notices.
            Ok(Mark::End(_)) | Err(_) => self.note_unreadable(ListOf::Regions, value.line()),
        }
        true
    }
}
