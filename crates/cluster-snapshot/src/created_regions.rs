//! The empty Regions that an unsafe recovery creates for keys without any replica, as PD's account
//! of the recovery has them. PD: `getCreateEmptyRegionPlanDigest`.

use std::ops::Range;

use sim::RegionId;
use sim::region::Key;

use crate::Snapshot;

pub struct CreatedRegion {
    pub id: RegionId,
    /// An empty end is unbounded. `None` if PD has redacted the keys, or the line is cut.
    pub keys: Option<Range<Key>>,
}

impl CreatedRegion {
    /// Parses an action such as `create region 9: id:9 start_key:"74…" region_epoch:{ … }`.
    pub(crate) fn parse(action: &str) -> Option<CreatedRegion> {
        let (id, fields) = action.strip_prefix("create region ")?.split_once(':')?;
        let key = |name: &str| match fields.split_once(name) {
            Some((_, rest)) => {
                let (digits, _) = rest.trim_start().strip_prefix('"')?.split_once('"')?;
                Key::from_hex(digits)
            }
            // PD leaves an empty key out. The epoch follows the keys, and so rules out a cut.
            None => fields.contains("region_epoch").then(Key::default),
        };
        let keys = key("start_key:").zip(key("end_key:")).map(|(start, end)| start..end);
        Some(CreatedRegion { id: RegionId(id.parse().ok()?), keys })
    }
}

impl Snapshot {
    /// The Regions that any recovery in the files has told a store to create.
    pub fn created_regions(&self) -> impl Iterator<Item = CreatedRegion> {
        let actions = self.recovery.iter().flat_map(|stage| stage.actions.values().flatten());
        actions.filter_map(|action| CreatedRegion::parse(action))
    }
}
