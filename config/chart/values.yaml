# docs/operate/kubernetes.md explains the chart. NAME stands for the name of the Helm release.

# The organisation's MSP ID. It is required, except in the development network.
mspId: ""
# The site of this release's peers (peer.gossip.zone), if the organisation has peers at several sites.
zone: ""
replicas: 3
# The pods look for this many identities, so scaling up to it restarts no peer. Changing it rolls the pods.
maxReplicas: 6
# The number of one pod that keeps its peer stopped and its volumes mounted. Changing it restarts no other peer.
maintenance: none

updates:
  # With OnDelete, a pod gets a change only when you delete it.
  strategy: RollingUpdate
  # Refuse an upgrade that would stop the last ready peer. Helm then reads the pods and the StatefulSet.
  check: true

image:
  repository: grapevine
  tag: "" # the chart's appVersion
  pullPolicy: IfNotPresent
  pullSecrets: []

# Keys of core.yaml, which take precedence over the chart's. Variables set each pod's identity and addresses.
# The chart sets ledger.fabricRelease to 3.1.6. Change it here if the channels' Go peers run another release.
config: {}
# Further variables, volumes and mounts of the peer's container, in Kubernetes' form. A variable replaces the chart's own of that name.
env: []
volumes: []
volumeMounts: []

# The Service NAME, through which applications reach the peers that are ready.
service:
  type: ClusterIP
  annotations: {}

# How other organisations reach each peer. "{ordinal}" stands for the peer's number, in the annotations too.
external:
  address: "" # such as peer{ordinal}.org1.example.com:7051; by default the address within the cluster
  serviceType: "" # LoadBalancer adds a Service for each peer, and needs an address
  annotations: {}

storage:
  size: 20Gi
  className: ""

backups:
  enabled: false
  interval: 6h
  keep: 3
  # Each peer gets a second volume,
  size: 40Gi
  className: ""
  # or a directory in this ReadWriteMany claim. A new peer then starts from the newest backup of peer 0.
  sharedClaim: ""

# What a peer starts from. Mount further directories with "volumes" and "volumeMounts".
setup:
  # The backups for an empty data volume: "none", or a directory, in which "{ordinal}" stands for the peer's number.
  # With backups.enabled, the default is the peer's own directory, or that of peer 0 in a shared claim.
  backup: ""
  # Directories with snapshots of channels that the peer lacks, besides /var/lib/grapevine/join.
  snapshots: []

# Java takes a quarter of the memory limit for its heap. A CPU limit of 500m or less switches off its optimising compiler, unless "env" sets JAVA_TOOL_OPTIONS.
resources:
  requests: {cpu: 500m, memory: 1Gi}
  limits: {memory: 2Gi}
# The container that copies renewed certificates to the peer.
identityResources:
  limits: {cpu: 100m, memory: 128Mi}

# It must exceed the sum of peer.shutdown.delay and peer.shutdown.timeout.
terminationGracePeriodSeconds: 30
# The longest start. It includes the restore of a backup, which begins anew if it is interrupted.
startupMinutes: 60
podAnnotations: {}
podLabels: {}
serviceAccountName: "" # an existing account, such as one with access to an archive in S3
priorityClassName: ""
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
nodeSelector: {}
tolerations: []
affinity: {}
spread:
  topologyKeys: [kubernetes.io/hostname] # add topology.kubernetes.io/zone if the nodes have that label
  whenUnsatisfiable: ScheduleAnyway

# Both lists have the form of a NetworkPolicy's "from".
networkPolicy:
  enabled: true
  peerFrom: [] # who reaches port 7051 besides the release's pods; everybody if it is empty
  operationsFrom: [] # who reaches port 9443; nobody if it is empty

# These objects need the Prometheus Operator.
monitoring:
  podMonitor: false
  rules: "" # --set-file monitoring.rules=config/monitoring/alerts.yml
  labels: {}

# NOT FOR PRODUCTION. This adds test identities, a channel, and an orderer without fault tolerance.
# Only "helm install" creates the identities, so a later change of these values or of maxReplicas adds none.
development:
  enabled: false
  channel: lab
