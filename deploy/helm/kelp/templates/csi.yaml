{{- if .Values.csi.enabled }}
{{- $csi := .Values.csi }}
{{- $name := include "kelp.name" . }}
{{- $pluginDir := printf "%s/plugins/%s" $csi.kubeletDir $csi.driverName }}
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: {{ $csi.driverName }}}
spec:
  attachRequired: false
  fsGroupPolicy: File
  volumeLifecycleModes: [Persistent]
{{- with $csi.storageClass }}
{{- if .name }}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: {{ .name }}}
provisioner: {{ $csi.driverName }}
reclaimPolicy: {{ .reclaimPolicy }}
allowVolumeExpansion: {{ not (empty $csi.sidecars.resizer) }}
parameters: {{ toJson .parameters }}
{{- with .mountOptions }}
mountOptions: {{ toJson . }}
{{- end }}
{{- end }}
{{- end }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {{- include "kelp.metadata" (list . "csi-controller") | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: {{ .Release.Namespace }}-{{ $name }}-csi}
rules:
  - {apiGroups: [""], resources: [persistentvolumes], verbs: [get, list, watch, create, patch, delete]}
  - {apiGroups: [""], resources: [persistentvolumeclaims], verbs: [get, list, watch, update]}
  - {apiGroups: [""], resources: [persistentvolumeclaims/status], verbs: [patch]}
  - {apiGroups: [""], resources: [events], verbs: [list, watch, create, update, patch]}
  - {apiGroups: [""], resources: [nodes, pods], verbs: [get, list, watch]}
  - {apiGroups: [storage.k8s.io], resources: [storageclasses, csinodes, volumeattributesclasses], verbs: [get, list, watch]}
  - {apiGroups: [snapshot.storage.k8s.io], resources: [volumesnapshots, volumesnapshotclasses], verbs: [get, list, watch]}
  - {apiGroups: [snapshot.storage.k8s.io], resources: [volumesnapshotcontents, volumesnapshotcontents/status], verbs: [get, list, watch, update, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: {{ .Release.Namespace }}-{{ $name }}-csi}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ .Release.Namespace }}-{{ $name }}-csi}
subjects: [{kind: ServiceAccount, name: {{ $name }}-csi-controller, namespace: {{ .Release.Namespace }}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "kelp.metadata" (list . "csi-controller") | nindent 2 }}
spec:
  # Mounted volumes do not depend on this pod, so one is enough, and it needs no leader election.
  replicas: 1
  strategy: {type: Recreate}
  selector:
    matchLabels: {{- include "kelp.selector" (list . "csi-controller") | nindent 6 }}
  template:
    metadata:
      labels: {{- include "kelp.selector" (list . "csi-controller") | nindent 8 }}
    spec:
      {{- include "kelp.pod" (list . $csi.controller) | nindent 6 }}
      securityContext: {{ toJson .Values.podSecurityContext }}
      serviceAccountName: {{ $name }}-csi-controller
      containers:
        - name: driver
          {{- include "kelp.container" (list . $csi.controller) | nindent 10 }}
          command: [weed, csi, "-filer={{ include "kelp.filers" . }}", -endpoint=/csi/csi.sock, -driverName={{ $csi.driverName }}]
          env: {{- include "kelp.clusterKeys" . | indent 12 }}
          readinessProbe: {exec: {command: [test, -S, /csi/csi.sock]}, periodSeconds: 5, timeoutSeconds: 5}
          volumeMounts: [{name: socket, mountPath: /csi}, {name: tmp, mountPath: /tmp}]
        {{- range $sidecar, $image := $csi.sidecars }}
        {{- if $image }}
        - name: {{ $sidecar }}
          image: {{ quote $image }}
          imagePullPolicy: {{ $.Values.image.pullPolicy }}
          args: [--csi-address=/csi/csi.sock, --timeout=60s]
          securityContext: {{ toJson $.Values.containerSecurityContext }}
          resources: {requests: {cpu: 10m, memory: 32Mi}, limits: {memory: 512Mi}}
          volumeMounts: [{name: socket, mountPath: /csi}]
        {{- end }}
        {{- end }}
      volumes: [{name: socket, emptyDir: {}}, {name: tmp, emptyDir: {}}]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {{- include "kelp.metadata" (list . "csi-node") | nindent 2 }}
spec:
  selector:
    matchLabels: {{- include "kelp.selector" (list . "csi-node") | nindent 6 }}
  template:
    metadata:
      labels: {{- include "kelp.selector" (list . "csi-node") | nindent 8 }}
    spec:
      {{- include "kelp.pod" (list . $csi.node) | nindent 6 }}
      priorityClassName: system-node-critical
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 90
      containers:
        - name: driver
          image: {{ include "kelp.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          securityContext: {privileged: true, runAsUser: 0, runAsGroup: 0, readOnlyRootFilesystem: true}
          resources: {{ toJson $csi.node.resources }}
          command:
            - weed
            - csi
            - -filer={{ include "kelp.filers" . }}
            - -endpoint={{ $pluginDir }}/csi.sock
            - -driverName={{ $csi.driverName }}
            - -nodeid=$(NODE_NAME)
            - -registry={{ $csi.kubeletDir }}/plugins_registry
          env:
            - {name: KELP_MEMORY, value: {{ quote $csi.node.memoryPerVolume }}}
            - {name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            {{- include "kelp.clusterKeys" . | indent 12 }}
          readinessProbe: {exec: {command: [test, -S, {{ $pluginDir }}/csi.sock]}, periodSeconds: 5, timeoutSeconds: 5}
          volumeMounts:
            - {name: plugins, mountPath: {{ $csi.kubeletDir }}/plugins, mountPropagation: Bidirectional}
            - {name: pods, mountPath: {{ $csi.kubeletDir }}/pods, mountPropagation: Bidirectional}
            - {name: registry, mountPath: {{ $csi.kubeletDir }}/plugins_registry}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: plugins, hostPath: {path: {{ $csi.kubeletDir }}/plugins, type: Directory}}
        - {name: pods, hostPath: {path: {{ $csi.kubeletDir }}/pods, type: Directory}}
        - {name: registry, hostPath: {path: {{ $csi.kubeletDir }}/plugins_registry, type: Directory}}
        - {name: tmp, emptyDir: {}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {{- include "kelp.metadata" (list . "csi-keeper") | nindent 2 }}
spec:
  # A node's mounts end if this pod and the node pod are down together, so an upgrade leaves this one running.
  updateStrategy: {type: OnDelete}
  selector:
    matchLabels: {{- include "kelp.selector" (list . "csi-keeper") | nindent 6 }}
  template:
    metadata:
      labels: {{- include "kelp.selector" (list . "csi-keeper") | nindent 8 }}
    spec:
      {{- include "kelp.pod" (list . $csi.node) | nindent 6 }}
      priorityClassName: system-node-critical
      automountServiceAccountToken: false
      containers:
        - name: keeper
          image: {{ include "kelp.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          securityContext: {runAsUser: 0, runAsGroup: 0, readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          resources: {requests: {cpu: 5m, memory: 96Mi}}
          command: [weed, mount.keeper, -socket=/keeper/keeper.sock]
          # Ready once it listens, and the mounts have had time to hand over their connections.
          readinessProbe:
            exec: {command: [sh, -c, "grep -q keeper.sock /proc/net/unix && sleep 2"]}
            periodSeconds: 10
            timeoutSeconds: 8
          volumeMounts: [{name: keeper, mountPath: /keeper}, {name: tmp, mountPath: /tmp}]
      volumes:
        - {name: keeper, hostPath: {path: {{ $pluginDir }}/keeper, type: DirectoryOrCreate}}
        - {name: tmp, emptyDir: {}}
{{- end }}
