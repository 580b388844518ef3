//! Reads and prints lines with the user's names for a cluster's nodes, such as `stop store kv-b3`
//! or `stop zone b`. The names are resolved as a line is read. A [`Request`] has only IDs, so a
//! saved run needs no names to be played.

use sim::command::{MachineCommand, MemberKey};
use sim::location::HOST_LABEL;
use sim::{Cluster, Command, PdCommand, PdMemberId, PdNames, Release, StoreId};

use crate::families::tiup::with_cluster_name;
use crate::grammar::syntax::{CommandTool, is_real};
use crate::line::catalog::syntaxes_for;
use crate::line::lookup;
use crate::line::parse::{parse, parse_for_releases};
use crate::line::print::command_line;
use crate::nodes::{Node, NodeId, NodeNames, Process};
use crate::read::error::{Expected, ParseError, Problem};
use crate::read::words::{Word, Words};
use crate::request::Request;

/// An error about an unknown group lists at most this many others.
const MAX_LISTED_GROUPS: usize = 12;

/// The commands that take whole hosts and groups.
#[derive(Clone, Copy)]
enum GroupVerb {
    Stop,
    Start,
    Lose,
}

impl GroupVerb {
    /// Reads the verb, if at least one word follows it.
    fn parse(words: &mut Words<'_>) -> Option<GroupVerb> {
        let verb = match words.next()?.text {
            "stop" => GroupVerb::Stop,
            "start" => GroupVerb::Start,
            "lose" if words.skip("machine") && words.skip("of") => GroupVerb::Lose,
            _ => return None,
        };
        (!words.is_empty()).then_some(verb)
    }

    fn changes(self, process: Process) -> bool {
        match self {
            GroupVerb::Stop => process == Process::Running,
            GroupVerb::Start => process == Process::Stopped,
            GroupVerb::Lose => process != Process::Gone,
        }
    }

    fn for_stores(self, stores: Vec<StoreId>) -> Command {
        match self {
            GroupVerb::Stop => Command::StopStores(stores),
            GroupVerb::Start => Command::StartStores(stores),
            GroupVerb::Lose => Command::Machine(MachineCommand::Lose(stores)),
        }
    }

    fn for_members(self, members: Vec<PdMemberId>) -> PdCommand {
        match self {
            GroupVerb::Stop => PdCommand::StopMembers(members),
            GroupVerb::Start => PdCommand::StartMembers(members),
            GroupVerb::Lose => PdCommand::LoseMemberMachines(members),
        }
    }
}

impl NodeNames {
    /// Parses a line as the tools of these `releases` read it. A command for a host or a group
    /// gives one request for its stores, and one for its members of PD.
    ///
    /// # Errors
    /// As [`parse`].
    pub fn parse(
        &self,
        line_number: usize,
        line: &str,
        releases: &[Release],
    ) -> Result<Vec<Request>, ParseError> {
        let line = self.with_pd_n(&self.with_full_host(line));
        let error = match parse_for_releases(line_number, &line, releases) {
            Ok(request) => return Ok(vec![self.narrow_to_members(request, &line)]),
            Err(error) => error,
        };
        Words::check_line(line_number, &line)?;

        let mut words = Words::new(line_number, &line).with_names(self);
        let syntax = lookup::longest_match(&words, syntaxes_for(&line)).map(|(_, syntax)| syntax);
        let mut after_verb = words.clone();
        match (GroupVerb::parse(&mut after_verb), syntax) {
            // A lost machine takes PD's member with it, even if a store has the machine's name.
            (Some(verb @ GroupVerb::Lose), _) | (Some(verb), None) => {
                self.parse_group_command(verb, after_verb)
            }
            // Only the simulator's own commands take names, because the real tools need IDs.
            (_, Some(syntax)) if syntax.tool() == CommandTool::Simulator => {
                match lookup::parse_command(&mut words, &[syntax], false) {
                    Ok(request) => Ok(vec![request]),
                    Err(later) if later.column > error.column => {
                        Err(self.with_names_expected(later))
                    }
                    Err(_) => Err(self.with_names_expected(error)),
                }
            }
            _ => Err(error),
        }
    }

    /// Corrects an error that asks for IDs, if the stores also have names and the word may be one.
    fn with_names_expected(&self, mut error: ParseError) -> ParseError {
        let has_names = self
            .nodes
            .iter()
            .any(|node| matches!(node.id, NodeId::Store(_)) && node.name.is_some());
        if let Problem::Expected { what: Expected::Text(key), found: Some(word) } =
            &mut error.problem
            && has_names
            && word.contains(char::is_alphabetic)
        {
            // A word with a comma is a faulty list, not a mistyped name.
            let is_unknown = !word.contains(',') && self.store(word).is_none();
            match *key {
                "expect-store" | "expect-stores" if is_unknown => {
                    let word = word.clone();
                    error.problem = Problem::NoNamedStore(word);
                }
                "expect-store" => *key = "expect-named-store",
                "expect-stores" => *key = "expect-named-stores",
                _ => {}
            }
        }
        error
    }

    /// Notes the stores and members that a request stops or starts, for the next line of a paste.
    pub fn assume_done(&mut self, request: &Request) {
        let stores = |ids: &[StoreId]| ids.iter().copied().map(NodeId::Store).collect::<Vec<_>>();
        let members = |ids: &[PdMemberId]| ids.iter().copied().map(NodeId::Pd).collect::<Vec<_>>();
        let (ids, process) = if let Request::Command(Command::StopStores(ids)) = request {
            (stores(ids), Process::Stopped)
        } else if let Request::Command(Command::StartStores(ids)) = request {
            (stores(ids), Process::Running)
        } else if let Request::Command(Command::Pd(PdCommand::StopMembers(ids))) = request {
            (members(ids), Process::Stopped)
        } else if let Request::Command(Command::Pd(PdCommand::StartMembers(ids))) = request {
            (members(ids), Process::Running)
        } else {
            return;
        };
        for node in self.nodes.iter_mut().filter(|node| ids.contains(&node.id)) {
            if node.process != Some(Process::Gone) {
                node.process = Some(process);
            }
        }
    }

    /// The grammar reads `tiup cluster stop -N HOST:2379` as all of PD. Where the addresses are
    /// those of members, the `line` means only these. A saved file keeps its meaning.
    fn narrow_to_members(&self, request: Request, line: &str) -> Request {
        let is_stop = request == Request::Command(PdCommand::StopPd.into());
        let is_start = request == Request::Command(PdCommand::StartPd.into());
        if self.is_for_file || !(is_stop || is_start) {
            return request;
        }
        let is_named = |member: &PdMemberId| {
            let address = self.pd.address(*member);
            // A new member may have taken over the address.
            let has_address = self.pd.member_called(&address).is_none_or(|owner| owner == *member);
            let mut words = line.split([' ', ',', '=', '"', '\'']);
            has_address && words.any(|word| word.eq_ignore_ascii_case(&address))
        };
        let members: Vec<PdMemberId> = PdMemberId::possible().filter(is_named).collect();
        if members.is_empty() {
            return request;
        }
        let verb = if is_stop { GroupVerb::Stop } else { GroupVerb::Start };
        Request::Command(verb.for_members(members).into())
    }

    /// Prints a request with the names that the screen shows. [`NodeNames::parse`] reads it back.
    pub fn print(&self, request: &Request) -> String {
        let line = request.to_string();
        let named = match request {
            Request::Command(command @ Command::Tiup(_)) => self.print_tiup(command),
            Request::Command(command) if is_real(&line) => {
                let named = with_member_names(command, &self.pd);
                if named != line && self.means(&named, request) { named } else { line }
            }
            // A new store has no name until this command has given it its ID.
            Request::Command(Command::AddStores(_)) => line,
            Request::Command(_) | Request::Wait(_) => self.with_node_names(&line, request),
            Request::Query(_) => line,
        };
        with_cluster_name(&named, self.cluster_name.as_deref())
    }

    /// Puts names in place of the IDs in a printed line of the simulator. Other text is unchanged.
    pub fn with_names_in(&self, line: &str) -> String {
        match parse(line) {
            Ok(request) => self.with_node_names(line, &request),
            Err(_) => line.to_owned(),
        }
    }

    /// Prints a TiUP command with the members' own addresses. One that the user has typed stays.
    fn print_tiup(&self, command: &Command) -> String {
        let named = with_node_ids(command, |id| match self.pd.member_called(id) {
            Some(_) => id.to_owned(),
            None => own_address(id, &self.pd),
        });
        let means_all_of_pd =
            self.is_for_file && matches!(parse(&named), Ok(Request::Command(Command::Pd(_))));
        if means_all_of_pd { command_line(command) } else { named }
    }

    /// Puts names in place of the IDs in a `line` of the simulator. A number is a node's ID if the
    /// line still means `request` with that node's name.
    fn with_node_names(&self, line: &str, request: &Request) -> String {
        let mut words: Vec<String> = line.split(' ').map(str::to_owned).collect();
        for index in 0..words.len() {
            let ids = words[index].clone();
            let store = |id| NodeId::Store(StoreId(id));
            let stores = self.name_list(&ids, store, |node| node.name.as_deref());
            let members =
                self.name_list(&ids, |id| NodeId::Pd(PdMemberId(id)), |node| node.name.as_deref());
            // After `lose machine of`, a store's name may stand for a member of PD as well.
            let addresses = self
                .name_list(&ids, store, |node| node.name.as_ref().map(|_| node.address.as_str()));
            for names in [stores, members, addresses].into_iter().filter(|names| *names != ids) {
                words[index] = names;
                if self.means(&words.join(" "), request) {
                    break;
                }
                words[index].clone_from(&ids);
            }
        }
        words.join(" ")
    }

    /// A list such as `1,2,pd`, with the `word` for each number that is a node's.
    fn name_list(
        &self,
        list: &str,
        node_id: fn(u64) -> NodeId,
        word: fn(&Node) -> Option<&str>,
    ) -> String {
        let name = |item: &str| {
            let id = node_id(item.parse().ok()?);
            if matches!(id, NodeId::Pd(_)) && self.pd.is_empty() {
                return None;
            }
            word(self.nodes.iter().find(|node| node.id == id)?)
        };
        list.split(',').map(|item| name(item).unwrap_or(item)).collect::<Vec<_>>().join(",")
    }

    fn means(&self, line: &str, request: &Request) -> bool {
        self.parse(1, line, &[Release::latest()])
            .is_ok_and(|read| read == std::slice::from_ref(request))
    }

    /// Puts a machine's whole host name in place of its short one after `ssh`, as a search domain
    /// would. A file keeps its meaning.
    fn with_full_host(&self, line: &str) -> String {
        let words: Vec<Word<'_>> = Words::new(1, line).rest().collect();
        let word = match words[..] {
            [ssh, host, ..] if ssh.text == "ssh" && !self.is_for_file => host.unquoted(),
            _ => return line.to_owned(),
        };
        let name = word.text.rsplit_once('@').map_or(word.text, |(_user, host)| host);
        let Some(host) = self.host_called(name) else { return line.to_owned() };
        let before: String = line.chars().take(word.column - 1).collect();
        let user = &word.text[..word.text.len() - name.len()];
        format!("{before}{user}{host}{}", &line[before.len() + word.text.len()..])
    }

    /// Puts `pd-N` in place of the user's word for a member of PD, in the two commands of real
    /// tools that name one: `member delete name NAME`, and `ssh HOST pd-server …`.
    fn with_pd_n(&self, line: &str) -> String {
        let words: Vec<Word<'_>> = Words::new(1, line).rest().collect();
        let word = match words[..] {
            [.., delete, name, word] if [delete.text, name.text] == ["delete", "name"] => word,
            [ssh, host, ..] if ssh.text == "ssh" && line.contains("pd-server") => host,
            _ => return line.to_owned(),
        };
        let word = word.unquoted();
        let name = word.text.rsplit_once('@').map_or(word.text, |(_user, host)| host);
        let keeps_meaning = self.is_for_file && PdMemberId::from_name(name).is_some();
        match self.pd.member_called(name) {
            Some(member) if !keeps_meaning => {
                let before: String = line.chars().take(word.column - 1).collect();
                let after = &line[before.len() + word.text.len()..];
                format!("{before}{}{after}", member.name())
            }
            Some(_) | None => line.to_owned(),
        }
    }

    /// Parses the `words` after a verb: `HOST,…` or `LABEL VALUE,…`.
    fn parse_group_command(
        &self,
        verb: GroupVerb,
        mut words: Words<'_>,
    ) -> Result<Vec<Request>, ParseError> {
        let mut nodes = self.parse_hosts_or_groups(&mut words)?;
        words.expect_end()?;

        // A node that is in the wanted state already would have the command refused. If that goes
        // for all of them, the refusal is the answer.
        let would_change = |node: &&Node| node.process.is_some_and(|process| verb.changes(process));
        if nodes.iter().any(would_change) {
            nodes.retain(would_change);
        }

        let (mut stores, mut members) = (Vec::new(), Vec::new());
        for node in nodes {
            match node.id {
                NodeId::Store(store) => stores.push(store),
                NodeId::Pd(member) => members.push(member),
            }
        }
        let mut requests = Vec::new();
        if !stores.is_empty() {
            requests.push(Request::Command(verb.for_stores(stores)));
        }
        if !members.is_empty() {
            requests.push(Request::Command(verb.for_members(members).into()));
        }
        Ok(requests)
    }

    /// Parses `HOST,…` or `LABEL VALUE,…` into the nodes there, each once.
    fn parse_hosts_or_groups(&self, words: &mut Words<'_>) -> Result<Vec<&Node>, ParseError> {
        let expected = "expect-host-or-group";
        let first = words.next_word(expected)?;
        let groups = self.group_names(first.text);
        let is_label = first.text == HOST_LABEL || !groups.is_empty();
        let list = if is_label { words.next_word("expect-label-value")? } else { first };

        let mut selected = Vec::new();
        for item in list.text.split(',') {
            let nodes = if is_label { self.in_group(first.text, item) } else { self.on_host(item) };
            if nodes.is_empty() {
                let word = Word { text: if item.is_empty() { list.text } else { item }, ..list };
                return Err(match groups.first() {
                    Some(example) if groups.len() <= MAX_LISTED_GROUPS => {
                        let names = groups.iter().map(|name| (*name).to_owned()).collect();
                        word.expected(Expected::OneOf(names, format!("{} {example}", first.text)))
                    }
                    _ if is_label => word.expected("expect-known-place"),
                    _ => word.expected(expected),
                });
            }
            selected.extend(nodes.iter().map(|node| node.id));
        }
        Ok(self.nodes.iter().filter(|node| selected.contains(&node.id)).collect())
    }
}

/// Like [`NodeNames::print`], but quick for a cluster whose nodes have no names.
pub fn print_for_cluster(request: &Request, cluster: &Cluster) -> String {
    if cluster.setup().names_hosts || !cluster.places().pd_names().is_empty() {
        NodeNames::from_cluster(cluster).print(request)
    } else {
        with_cluster_name(&request.to_string(), cluster.name())
    }
}

/// Prints a command that a cluster has resolved, with the user's names in place of `pd-N`.
pub(crate) fn with_member_names(command: &Command, names: &PdNames) -> String {
    let line = with_node_ids(command, |id| own_address(id, names));
    if let Command::Pd(PdCommand::DeleteMember(MemberKey::Name(member))) = command {
        return line.replacen(&member.name(), &names.name(*member), 1);
    }
    if let Command::Pd(PdCommand::ForceNewPdClusterOn(member)) = command {
        return line.replacen(&member.name(), &names.host(*member), 1);
    }
    line
}

/// Prints a command. If it is one of TiUP, `translate` gives the IDs of its nodes.
fn with_node_ids(command: &Command, translate: impl Fn(&str) -> String) -> String {
    let mut command = command.clone();
    if let Command::Tiup(tiup) = &mut command {
        tiup.nodes = tiup.nodes.with_ids(translate);
    }
    command_line(&command)
}

/// The address of the member of PD that the node ID `pd-N:2379` stands for. Any other is unchanged.
fn own_address(node_id: &str, names: &PdNames) -> String {
    let member = PdMemberId::possible().find(|member| member.address() == node_id);
    member.map_or_else(|| node_id.to_owned(), |member| names.address(member))
}
