# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# One release runs the nodes of one organisation. See docs/operate/kubernetes.md.

# The public data of the organisation, from `hanse org new`.
organisation:
  ca: ""          # The text of ca/ca.crt. Pass it with --set-file.
  governor: ""    # The governor account, in quotes.
  smGovernor: ""  # The governor account for SM groups, if there are any.

# Set this instead of `organisation` if the volumes already contain nodes with certificates and a genesis. The nodes
# then keep their own chain, groups and access settings.
existingVolumes: false

# The chain ID and the groups, as ID or ID:sm. All members must use the same values.
chain: chain0
groups: [group0]

# The number of nodes. Remove a sealer from its groups before you lower this number.
nodes: 4

image:
  repository: localhost/hanse
  tag: ""  # Defaults to the chart's appVersion.
  pullPolicy: IfNotPresent
  pullSecrets: []

clients:
  # `secured` requires TLS and a credential. With `open`, anyone who reaches the Web3 port can use it.
  access: secured
  # Names and IP addresses that clients use, in addition to the names of the RELEASE-rpc service.
  hosts: []
  service:
    type: ClusterIP
    # A node keeps its own filters, and another node may be a block behind. AWS load balancers require None.
    sessionAffinity: ClientIP
    annotations: {}

p2p:
  # The addresses at which members outside this cluster reach the nodes. List one for each node, as
  # {host: node0.bank-a.example, port: 30300, annotations: {}}. Each node then gets a service of its own.
  external: []
  service:
    type: LoadBalancer  # With NodePort, `port` is also the node port.
    annotations: {}

# Keys of config.ini, by section, such as {storage: {history_blocks: all}}. They override those of the chart.
config: {}

# Kubernetes does not allow these to change after the installation.
storage:
  size: 50Gi
  className: ""  # Defaults to the cluster's default class.

# Each node writes verified backups to a second volume. Choose a class that does not share the first volume's disks. The
# volume needs room for `keep` + 1 copies of the node. Set `every` and `keep` in `config.backup`.
backups:
  enabled: true
  size: 200Gi
  className: ""  # Defaults to the cluster's default class.

# Encrypts each node's data, keys and backups with the key `password` of a Secret that you create. Keep a copy of the
# password outside the cluster. Disabling this decrypts nothing, so an encrypted node then cannot start.
encryption:
  enabled: true
  secret: ""  # Defaults to RELEASE-encryption.

# Without a memory limit, a node sizes its caches by the memory of the machine.
resources:
  requests: {cpu: 500m, memory: 1Gi}

# `required` needs one machine for each node, because losing two of four sealers halts the chain. Use `preferred` for a
# trial on fewer machines.
antiAffinity: required
nodeSelector: {}
tolerations: []
priorityClassName: ""
podAnnotations: {}
# Additional volumes for all containers, such as a secret with a Web3 certificate from a public CA.
extraVolumes: []
extraVolumeMounts: []

# Allows one eviction at a time if the groups keep their quorum without a sealer, and otherwise none. It sees only the
# pods of this release, and assumes that all sealers have the same weight.
disruptionBudget:
  enabled: true
  consensus: pbft  # pbft, rpbft or raft. Choose raft only if all groups use it.
  # The number of sealers in the smallest group, with those of other members. With rpbft, count only the working
  # sealers. Defaults to `nodes`, so set it if some of your nodes are observers.
  sealers: null
  maxUnavailable: null  # The chart rejects a number that would cost the quorum.

# Each list contains NetworkPolicy peers that may connect.
networkPolicy:
  enabled: true
  # The P2P port always accepts the release's own pods. With `p2p.external` and an empty list, it accepts every source.
  peers: []
  clients: [{podSelector: {}}]     # The Web3 and FISCO BCOS ports. The default is all pods of the namespace.
  monitoring: [{podSelector: {}}]  # The metrics port.

monitoring:
  # `podMonitor` opens the metrics to the private addresses that `networkPolicy.monitoring` admits. Without one of the
  # two, list Prometheus in `config.rpc.monitoring_clients`.
  podMonitor: false  # Needs the Prometheus Operator.
  alerts: false      # Needs the Prometheus Operator. Enable it in only one release.
  labels: {}         # The labels by which your Prometheus selects these two objects.
  dashboard: false   # A ConfigMap for Grafana's dashboard sidecar. Enable it in only one release.
