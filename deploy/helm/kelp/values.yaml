# See docs/kubernetes.md in Kelp's repository. values.schema.json rejects unknown keys and wrong types.

# The prefix of all names. Defaults to the release name, followed by "-kelp" unless it contains "kelp".
fullnameOverride: ""
clusterDomain: cluster.local

image:
  repository: kelp
  # Defaults to the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# For all pods except those of the CSI driver that mount. They satisfy the Pod Security level "restricted".
# On OpenShift, set runAsUser, runAsGroup and fsGroup to null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
containerSecurityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}

auth:
  # A Secret with admin_access_key_id and admin_secret_access_key. If empty, NAME-s3-secret is generated.
  existingSecret: ""
  # A Secret with the keys that authenticate traffic between pods: volume_write_key, volume_read_key, filer_write_key
  # and filer_read_key. If empty, NAME-cluster-keys is generated.
  existingClusterSecret: ""

topology:
  # Treats each node's zone as a rack, so that the replicas of a file are in different zones. Needs permission to read nodes.
  zonesAsRacks: false
  # DoNotSchedule keeps two pods of one kind from sharing a node (or zone) while another has none.
  whenUnsatisfiable: DoNotSchedule

# Each of allInOne, master, volume, filer and s3 also accepts: extraArgs, extraEnvironmentVars, podAnnotations,
# podLabels, nodeSelector, tolerations, affinity and priorityClassName.

# Pods that each run a volume server, a filer, an S3 gateway and the console. The first three also run a master.
allInOne:
  # If false, master, volume, filer and s3 run as separate pods.
  enabled: true
  # 1 for development, otherwise at least 3.
  replicas: 3
  data: {size: 20Gi, storageClass: ""}
  resources:
    requests: {cpu: 250m, memory: 1Gi}
    limits: {memory: 2Gi}

master:
  # In both shapes: a quoted code such as "001". If empty, every file has two replicas, on two servers or in two zones.
  defaultReplication: ""
  # In both shapes. 0 derives it from the size of the claims.
  volumeSizeLimitMB: 0
  replicas: 3
  data: {size: 1Gi, storageClass: ""}
  resources:
    requests: {cpu: 100m, memory: 384Mi}
    limits: {memory: 1Gi}

volume:
  replicas: 3
  data: {size: 100Gi, storageClass: ""}
  resources:
    requests: {cpu: 250m, memory: 768Mi}
    limits: {memory: 2Gi}

filer:
  replicas: 3
  data: {size: 10Gi, storageClass: ""}
  resources:
    requests: {cpu: 250m, memory: 768Mi}
    limits: {memory: 2Gi}

s3:
  replicas: 2
  resources:
    requests: {cpu: 250m, memory: 768Mi}
    limits: {memory: 2Gi}
  # The rest applies in both shapes.
  # Domains for virtual-hosted-style requests, such as s3.example.com.
  domainName: ""
  # Networks whose X-Forwarded-* headers are trusted, such as that of the ingress controller's pods.
  trustedProxies: []
  # A kubernetes.io/tls Secret. If set, S3 uses HTTPS, and reloads the certificate when it changes.
  tlsSecret: ""
  service: {type: ClusterIP, annotations: {}}
  ingress: {enabled: false, className: "", host: "", tlsSecret: "", annotations: {}}

console:
  enabled: true
  ingress: {enabled: false, className: "", host: "", tlsSecret: "", annotations: {}}

# "weed apply" runs after every installation and upgrade; see docs/apply.md for all fields. Nothing is deleted.
buckets: []
#  - {name: backups, versioning: true, quota: 100GiB}
policies: []
#  - name: read-backups
#    document: {Version: "2012-10-17", Statement: [{Effect: Allow, Action: "s3:GetObject", Resource: "arn:aws:s3:::backups/*"}]}
users: []
#  - name: k8up
#    existingSecret: kelp-backup    # with access_key_id and secret_access_key
#    actions: ["Read:backups", "Write:backups", "List:backups"]

# The pods that generate keys, run "weed apply" and run "helm test".
jobs:
  resources:
    requests: {cpu: 50m, memory: 128Mi}
    limits: {memory: 512Mi}
  nodeSelector: {}
  tolerations: []

monitoring:
  # These two need the Prometheus Operator.
  serviceMonitor: false
  alerts: false
  # A ConfigMap for the dashboard sidecar of Grafana's chart.
  dashboard: false
  labels: {}

# ReadWriteMany volumes. The namespace must allow privileged pods.
csi:
  enabled: false
  driverName: csi.kelpfs.dev
  kubeletDir: /var/lib/kubelet
  storageClass:
    # If empty, no class is created.
    name: kelp
    reclaimPolicy: Delete
    parameters: {}
    mountOptions: []
  controller:
    resources:
      requests: {cpu: 20m, memory: 192Mi}
      limits: {memory: 512Mi}
  # Every mounted volume is a process of about 100 MB in the node pod. A memory limit would apply to all of them together.
  node:
    # The most that one of these processes uses under load; at least 384Mi.
    memoryPerVolume: 1Gi
    resources:
      requests: {cpu: 50m, memory: 512Mi}
    nodeSelector: {}
    tolerations: [{operator: Exists}]
  # An empty image disables that sidecar.
  sidecars:
    provisioner: registry.k8s.io/sig-storage/csi-provisioner:v5.3.0
    resizer: registry.k8s.io/sig-storage/csi-resizer:v1.14.0
    # Needs the VolumeSnapshot resources and their controller. For example: registry.k8s.io/sig-storage/csi-snapshotter:v8.3.0
    snapshotter: ""
