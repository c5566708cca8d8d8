{{- $components := dict "server" .Values.allInOne }}
{{- if not .Values.allInOne.enabled }}
{{- $components = pick .Values "master" "volume" "filer" "s3" }}
{{- if .Values.console.enabled }}
{{- $_ := set $components "console" (merge (dict "replicas" 1) (pick .Values.s3 "resources" "nodeSelector" "tolerations")) }}
{{- end }}
{{- end }}
{{- range $component, $values := $components }}
---
apiVersion: apps/v1
kind: {{ if $values.data }}StatefulSet{{ else }}Deployment{{ end }}
metadata: {{- include "kelp.metadata" (list $ $component) | nindent 2 }}
spec:
  replicas: {{ $values.replicas }}
  selector:
    matchLabels: {{- include "kelp.selector" (list $ $component) | nindent 6 }}
  template: {{- include "kelp.serverPod" (list $ $component $values) | nindent 4 }}
  {{- with $values.data }}
  serviceName: {{ include "kelp.name" $ }}-peers
  # No pod is ready without a quorum, so they must start together.
  podManagementPolicy: Parallel
  # Time for peers to resolve a restarted pod's new address. An all-in-one pod checks that itself before it is ready.
  minReadySeconds: {{ ternary 10 35 (eq $component "server") }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: {{ .size }}}}
        {{- with .storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
  {{- else }}
  strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  {{- end }}
{{- if gt (int $values.replicas) 1 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{- include "kelp.metadata" (list $ $component) | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "kelp.selector" (list $ $component) | nindent 6 }}
{{- end }}
{{- end }}
{{- if .Values.topology.zonesAsRacks }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {{- include "kelp.metadata" (list . "topology") | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: {{ .Release.Namespace }}-{{ include "kelp.name" . }}-topology}
rules: [{apiGroups: [""], resources: [nodes], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: {{ .Release.Namespace }}-{{ include "kelp.name" . }}-topology}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ .Release.Namespace }}-{{ include "kelp.name" . }}-topology}
subjects: [{kind: ServiceAccount, name: {{ include "kelp.name" . }}-topology, namespace: {{ .Release.Namespace }}}]
{{- end }}
