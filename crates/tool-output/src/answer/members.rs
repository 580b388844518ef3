//! The output of pd-ctl for PD's own members. PD: `server/api/member.go`, `server/api/health.go`.

use commands::MemberQuery;
use serde_json::{Value, json};
use sim::location::host_and_port;
use sim::{Cluster, PdMemberId, PdNames};

use super::{pd_unavailable_error, pretty_json};

/// The output of `pd-ctl member`, `member leader show` or `health`. These need a PD leader, but
/// unlike other queries they also work if PD has the ID of another cluster.
pub(super) fn answer(cluster: &Cluster, query: MemberQuery) -> Result<String, String> {
    let pd = cluster.pd();
    let members = pd.members();
    let names = cluster.places().pd_names();
    let Some(leader) = pd.leader() else {
        return Err(pd_unavailable_error(cluster).unwrap_or_default());
    };

    let deployed = |member: PdMemberId| {
        let mut fields = member_json(member, names);
        fields["deploy_path"] = json!(format!("{}/bin", deploy_dir(member)));
        fields["binary_version"] = json!(format!("v{}", cluster.reported_version()));
        fields
    };
    let health = |member: PdMemberId| {
        json!({
            "name": names.name(member),
            "member_id": member.etcd_id(),
            "client_urls": [format!("http://{}", names.address(member))],
            "health": members.is_running(member),
        })
    };

    Ok(pretty_json(&match query {
        MemberQuery::All => json!({
            "header": {"cluster_id": pd.cluster_id()},
            "members": members.all().map(deployed).collect::<Vec<_>>(),
            "leader": deployed(leader),
            "etcd_leader": deployed(leader),
        }),
        MemberQuery::Leader => member_json(leader, names),
        MemberQuery::Health => members.all().map(health).collect(),
    }))
}

/// The folder in which TiUP has deployed a member.
pub(super) fn deploy_dir(member: PdMemberId) -> String {
    format!("/pd/{member}")
}

/// A member's ports for clients and for its peers. A scenario has only the first, so the second is
/// taken to follow it, as 2380 follows 2379.
pub(super) fn ports(member: PdMemberId, names: &PdNames) -> [u32; 2] {
    let address = names.address(member);
    let (_host, port) = host_and_port(&address);
    let client_port = u32::from(port.parse::<u16>().unwrap_or(2379));
    [client_port, client_port + 1]
}

/// A PD member's name, etcd ID and URLs.
fn member_json(member: PdMemberId, names: &PdNames) -> Value {
    let [_, peer_port] = ports(member, names);
    json!({
        "name": names.name(member),
        "member_id": member.etcd_id(),
        "peer_urls": [format!("http://{}:{peer_port}", names.host(member))],
        "client_urls": [format!("http://{}", names.address(member))],
    })
}
