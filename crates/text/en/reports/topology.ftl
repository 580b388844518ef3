## A topology

topology-ask = What happens if a zone fails?
topology-ask-how = Choose the `topology.yaml` from which TiUP deploys your cluster, or describe the cluster in a short form.
topology-choose = Choose a topology…
topology-describe = Describe a cluster
topology-correct-form = The form has a mistake.
topology-nodes = Where the nodes are
topology-unreadable = This topology cannot be used.
topology-is-plan = These results come from the topology alone, not from a running cluster.
topology-unplaced = Location not known
topology-select-group = Select the name of a { $kind } to simulate its failure in the playground.
topology-more-stores = { $count } more
topology-place-members = Set their locations…
topology-break = Break it in the playground →
topology-drill-means = “Page me on this cluster” starts a drill: you repair a fault in a simulation. No real alert is sent.
topology-keep-names = Keep my names
topology-keep-names-means = Simulations and the text for a ticket show placeholders instead of your host and table names. Select “Keep my names” to see the real names in the lab.
topology-try-console = To simulate failures of this cluster: regionscope console { $file }
topology-no-state = { $file } is a topology file, which does not show the state of a running cluster. To see which failures it survives: regionscope plan { $argument }

## Its scenario

topology-opening = This simulation has all your stores and a sample of Regions. Fail a zone or a machine and see what happens.
topology-opening-unplaced = { $count ->
    [one] One member of PD has no known { $kind }, so here it keeps running whichever { $kind } fails.
   *[other] { $count } members of PD have no known { $kind }, so here they keep running whichever { $kind } fails.
}
topology-clients-write = Clients write
topology-fail = Fail { $failure }
topology-fail-one = Fail that { $kind }
topology-fail-two = Fail those two { $kind }s

## TiUP's check of the labels

topology-refused = TiUP checks the labels before it deploys and would refuse this topology (`--no-labels` skips the check):
topology-refuses-member = A member of PD has `replication.location-labels` in its own `config`. Move it to `server_configs`
topology-refuses-number = A value of the label `{ $label }` is not a string. Put it in quotation marks
topology-refuses-label = Stores have the label `{ $label }`. Add it to `replication.location-labels`
topology-refuses-unlabeled = TiKV stores without labels share a machine: { $hosts }

## Mistakes in a topology

topology-error = { $file }: { $cause }
topology-error-in-line = { $file }, line { $line }: { $cause }
topology-operator = it is a manifest of TiDB Operator, which does not say on which nodes Kubernetes puts the Pods. `regionscope plan` and “Check your cluster” can read that from a running cluster: give them the output of `pd-ctl store` and `pd-ctl region`
topology-unknown-key = TiUP 1.17 does not accept the key `{ $key }` here. Check its spelling and its indentation
topology-indented-key = `{ $key }` is indented too far, so it belongs to the key above it
topology-not-lowercase = write `{ $name }` in lowercase. With capital letters, PD follows some settings and ignores others
topology-two-values = `{ $name }` has different values in lines { $first } and { $second }, and TiUP may take either. Remove one
topology-members-disagree = the members of PD get different values of `{ $name }` (lines { $first } and { $second }), and the value of the member that starts the cluster wins. Set it only in `server_configs`
topology-not-map = `{ $key }` has to be a map of keys and values
topology-not-list = `{ $key }` has to be a list
topology-bad-host = each entry of `{ $section }` needs a `host`: a name or an IP address, without a port
topology-bad-manage-host = `manage_host` has to be a name or an IP address, without a port
topology-bad-port = `{ $key }` has to be a number up to 65535
topology-bad-label = PD would refuse the label `{ $key }`. Keys and values may have only ASCII letters, digits and `-_./`
topology-bad-replicas = `replication.max-replicas` has to be a number from 1 to { $most }
topology-bad-isolation = `replication.isolation-level` has to be one of the `replication.location-labels`, or PD does not start
topology-same-address = a second node has the address { $address }
topology-no-cluster = it has no `{ $section }`, so it is an excerpt or a file for `tiup cluster scale-out` and not a whole cluster. `tiup cluster show-config NAME` prints the whole topology
topology-no-usable-store = every TiKV store has a label that keeps ordinary Regions away, such as `specialUse`
topology-many-stores = RegionScope takes at most { $most } stores, and this cluster has { $count }
topology-many-members = RegionScope takes at most { $most } members of PD, and this cluster has { $count }
topology-many-nodes = `{ $section }` has too many nodes. RegionScope takes at most { $most } in a section, and { $stores } stores in all
topology-many-labels = RegionScope takes at most { $most } labels for a node and as many `location-labels`
topology-many-settings = RegionScope takes at most { $most } settings for a component
topology-long-name = RegionScope takes at most { $most } characters in a host and in the key or value of a label
topology-long-setting = RegionScope takes at most { $most } characters in the full name of a setting
topology-large-file = RegionScope takes a topology of at most { $most } MiB, and this file is larger
topology-several = these topologies differ: { $files }. Give one of them. For a cluster after `scale-out`, `tiup cluster show-config NAME` prints the whole topology
topology-not-used = { $file } is not used, because it differs from the topology { $used }

## The form

form-zone = Zone
form-add-zone = Add a zone
form-table = Table
form-tiflash-replicas = TiFlash replicas
form-add-table = Add a table
form-remove-row = Remove this row
form-release = Release
form-place = Location
form-place-of = Location of { $name }
form-as-in-file = { $place }, as in the file
form-bad-zone = The name of a zone may have only ASCII letters, digits, `-` and `_`: `{ $name }`
form-bad-table = Write a table with its database, such as `shop.orders`: `{ $name }`
form-bad-number = `{ $typed }` is not a whole number from 0 to { $most }
form-twice = `{ $name }` is listed twice
form-no-nodes = A cluster needs at least one TiKV store and one member of PD
form-few-tiflash = `{ $name }` cannot have { $wanted } TiFlash replicas. Each needs a TiFlash store of its own, and the cluster has { $count }
form-table-count = Enter from 1 to { $most } tables
form-more = Edit the locations of the PD nodes, and the sample database tables for simulations…
form-more-tables = Edit the sample database tables for simulations…
form-nameless-zone = Give each zone a name
form-nameless-table = Give each table a name
