//! The output of pd-ctl for PD's own members. PD: `server/api/member.go`, `server/api/health.go`.

use commands::MemberQuery;
use serde_json::{Value, json};
use sim::{Cluster, PdMemberId, Release};

use super::{pd_unavailable_error, pretty_json};

/// The output of `pd-ctl member`, `member leader show` or `health`. These need a PD leader, but
/// unlike other queries they also work if PD has the ID of another cluster.
pub(super) fn answer(cluster: &Cluster, query: MemberQuery) -> Result<String, String> {
    let pd = cluster.pd();
    let members = pd.members();
    let Some(leader) = pd.leader() else {
        return Err(pd_unavailable_error(cluster).unwrap_or_default());
    };

    let deployed = |member: PdMemberId| {
        let mut fields = member_json(member);
        fields["deploy_path"] = json!(format!("{}/bin", deploy_dir(member)));
        fields["binary_version"] =
            json!(format!("v{}", Release::closest_to_behaviors(&cluster.behaviors()).name()));
        fields
    };
    let health = |member: PdMemberId| {
        json!({
            "name": member.name(),
            "member_id": member.etcd_id(),
            "client_urls": [format!("http://{}", member.address())],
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
        MemberQuery::Leader => member_json(leader),
        MemberQuery::Health => members.all().map(health).collect(),
    }))
}

/// The folder in which TiUP has deployed a member.
pub(super) fn deploy_dir(member: PdMemberId) -> String {
    format!("/pd/{member}")
}

/// A PD member's name, etcd ID and URLs.
fn member_json(member: PdMemberId) -> Value {
    json!({
        "name": member.name(),
        "member_id": member.etcd_id(),
        "peer_urls": [format!("http://{}:2380", member.name())],
        "client_urls": [format!("http://{}", member.address())],
    })
}
