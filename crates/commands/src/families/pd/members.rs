//! PD's own members: stopping, starting and deleting them, and what pd-ctl tells of them.

use sim::command::MemberKey;
use sim::{PdCommand, PdMemberId};

use crate::families::pd::operands::{expect_no_more, go_number, next_argument};
use crate::grammar::menu_item::{MenuGroup, MenuItemSpec, MenuKind, offer, run, show};
use crate::grammar::pattern::Slot;
use crate::grammar::syntax::{Syntax, other, pd_ctl};
use crate::grammar::when;
use crate::read::error::ParseError;
use crate::read::flags::plain_name;
use crate::read::words::Words;
use crate::request::query::{MemberQuery, Query};
use crate::request::{Request, ok_command, refused_by_pd};

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    other("stop pd", "", "command-stop-pd", stop),
    other("stop pd", "MEMBER,…", "command-stop-pd-member", stop),
    other("start pd", "", "command-start-pd", start),
    other("start pd", "MEMBER,…", "command-start-pd-member", start),
    pd_ctl("member", "", "command-member", |words| {
        MemberQuery::All.read(words, "member [leader|delete|leader_priority] [flags]")
    }),
    pd_ctl("member leader show", "", "command-member-leader",
        |words| MemberQuery::Leader.read(words, "member leader show [flags]")),
    pd_ctl("member delete name", "pd-MEMBER", "command-delete-member", delete_by_name),
    pd_ctl("member delete id", "N", "command-delete-member-id", |words| {
        let usage = "member delete id <member_id> [flags]";
        let id = go_number(next_argument(words, usage)?)?;
        expect_no_more(words, usage)?;
        ok_command(PdCommand::DeleteMember(MemberKey::Id(id)))
    }),
    pd_ctl("health", "", "command-health",
        |words| MemberQuery::Health.read(words, "health [flags]")),
];

#[rustfmt::skip]
pub(crate) const OFFERS: &[MenuItemSpec] = &[
    offer(&[MenuKind::Pd], MenuGroup::Process, "command-stop-pd", when::always,
        |_| run(PdCommand::StopPd)),
    offer(&[MenuKind::Pd], MenuGroup::PdRepair, "command-start-pd", when::always,
        |_| run(PdCommand::StartPd)),
    offer(&[MenuKind::Pd], MenuGroup::Process, "command-stop-pd-member", when::always,
        |_| run(PdCommand::StopMembers(vec![PdMemberId(1)]))).edit(Slot::Member),
    offer(&[MenuKind::Pd], MenuGroup::PdRepair, "command-start-pd-member", when::always,
        |_| run(PdCommand::StartMembers(vec![PdMemberId(1)]))).edit(Slot::Member),
    offer(&[MenuKind::Pd], MenuGroup::Pd, "command-delete-member", when::always,
        |_| run(PdCommand::DeleteMember(MemberKey::Name(PdMemberId(3)))))
        .edit(Slot::Member).dangerous(),
    offer(&[MenuKind::Pd], MenuGroup::Pd, "command-delete-member-id", when::always,
        |_| run(PdCommand::DeleteMember(MemberKey::Id(PdMemberId(3).etcd_id()))))
        .edit(Slot::Number).dangerous(),
    offer(&[MenuKind::Pd], MenuGroup::Inspect, "command-health", when::always,
        |_| show(Query::Members(MemberQuery::Health))),
    offer(&[MenuKind::Pd], MenuGroup::Inspect, "command-member", when::always,
        |_| show(Query::Members(MemberQuery::All))),
    offer(&[MenuKind::Pd], MenuGroup::Inspect, "command-member-leader", when::always,
        |_| show(Query::Members(MemberQuery::Leader))),
];

impl MemberQuery {
    pub(crate) fn line(self) -> &'static str {
        match self {
            MemberQuery::All => "pd-ctl member",
            MemberQuery::Leader => "pd-ctl member leader show",
            MemberQuery::Health => "pd-ctl health",
        }
    }

    fn read(self, words: &Words<'_>, usage: &'static str) -> Result<Request, ParseError> {
        expect_no_more(words, usage)?;
        Ok(Request::Query(Query::Members(self)))
    }
}

fn stop(words: &mut Words<'_>) -> Result<Request, ParseError> {
    ok_command(parse_optional_members(words)?.map_or(PdCommand::StopPd, PdCommand::StopMembers))
}

fn start(words: &mut Words<'_>) -> Result<Request, ParseError> {
    ok_command(parse_optional_members(words)?.map_or(PdCommand::StartPd, PdCommand::StartMembers))
}

/// Parses the argument of `member delete name`, with PD's 404 for an unknown name.
fn delete_by_name(words: &mut Words<'_>) -> Result<Request, ParseError> {
    let usage = "member delete name <member_name> [flags]";
    let word = next_argument(words, usage)?;
    expect_no_more(words, usage)?;
    let name = plain_name(word)?;
    let Some(member) = PdMemberId::from_name(&name) else {
        let answer = format!("Failed to delete member {name}: [404] \"not found, pd: {name}\"");
        return Ok(refused_by_pd(format!("pd-ctl member delete name {name}"), answer));
    };
    ok_command(PdCommand::DeleteMember(MemberKey::Name(member)))
}

/// The text of `member delete`.
pub(crate) fn delete_line(key: MemberKey) -> String {
    match key {
        MemberKey::Name(member) => format!("pd-ctl member delete name {}", member.name()),
        MemberKey::Id(id) => format!("pd-ctl member delete id {id}"),
    }
}

/// Parses the list of members that ends the line. `None` if there is none, which means all of PD.
fn parse_optional_members(words: &mut Words<'_>) -> Result<Option<Vec<PdMemberId>>, ParseError> {
    if words.is_empty() {
        return Ok(None);
    }
    let members = words.pd_members()?;
    words.expect_end()?;
    Ok(Some(members))
}
