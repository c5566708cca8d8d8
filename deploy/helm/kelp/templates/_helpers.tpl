{{- define "kelp.name" -}}
{{- $name := .Values.fullnameOverride | default (ternary .Release.Name (printf "%s-kelp" .Release.Name) (contains "kelp" .Release.Name)) -}}
{{- if gt (len $name) 40 }}{{ fail (printf "names can have at most 40 characters, got %s; set fullnameOverride" $name) }}{{ end -}}
{{- $name -}}
{{- end -}}

{{- define "kelp.image" -}}
{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- end -}}

{{/* Takes a list of the root context and a component. */}}
{{- define "kelp.selector" -}}
app.kubernetes.io/name: kelp
app.kubernetes.io/instance: {{ (first .).Release.Name }}
app.kubernetes.io/component: {{ last . }}
{{- end -}}

{{/* Takes a list of the root context and a component, which is also the suffix of the name. */}}
{{- define "kelp.metadata" -}}
{{- $ := first . -}}
name: {{ include "kelp.name" $ }}-{{ last . }}
namespace: {{ $.Release.Namespace }}
labels:
  {{- include "kelp.selector" . | nindent 2 }}
  app.kubernetes.io/version: {{ $.Chart.AppVersion | quote }}
  app.kubernetes.io/managed-by: {{ $.Release.Service }}
{{- end -}}

{{/* The component whose pods have a role. Takes a list of the root context and the role. */}}
{{- define "kelp.componentOf" -}}
{{ ternary "server" (last .) (first .).Values.allInOne.enabled }}
{{- end -}}

{{/* The domain below which every pod of a StatefulSet has a stable name. */}}
{{- define "kelp.peerDomain" -}}
{{ include "kelp.name" . }}-peers.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end -}}

{{/*
The addresses of the masters or filers. Takes a list of the root context, the role and its port. The list stays the same
when all-in-one pods are added, so that scaling restarts nothing.
*/}}
{{- define "kelp.addresses" -}}
{{- $ := first . -}}
{{- $role := index . 1 -}}
{{- $port := last . -}}
{{- $count := ternary (min 3 $.Values.allInOne.replicas) (get $.Values $role).replicas $.Values.allInOne.enabled -}}
{{- range $i := until (int $count) -}}
{{ if $i }},{{ end }}{{ include "kelp.name" $ }}-{{ include "kelp.componentOf" (list $ $role) }}-{{ $i }}.{{ include "kelp.peerDomain" $ }}:{{ $port }}
{{- end -}}
{{- end -}}
{{- define "kelp.masters" }}{{ include "kelp.addresses" (list . "master" 9333) }}{{ end -}}
{{- define "kelp.filers" }}{{ include "kelp.addresses" (list . "filer" 8888) }}{{ end -}}

{{- define "kelp.replication" -}}
{{- $servers := int (ternary .Values.allInOne .Values.volume .Values.allInOne.enabled).replicas -}}
{{- $code := .Values.master.defaultReplication | default (ternary "000" (ternary "010" "001" .Values.topology.zonesAsRacks) (eq $servers 1)) -}}
{{- $replicas := add1 (add (substr 0 1 $code) (substr 1 2 $code) (substr 2 3 $code)) -}}
{{- if gt $replicas $servers }}{{ fail (printf "master.defaultReplication %s needs %d volume servers, got %d" $code $replicas $servers) }}{{ end -}}
{{- $code -}}
{{- end -}}

{{/* Every bucket has its own volumes, so a claim must have room for many: 128, or more on large claims. */}}
{{- define "kelp.volumeSizeLimitMB" -}}
{{- $size := (ternary .Values.allInOne .Values.volume .Values.allInOne.enabled).data.size -}}
{{- $mebibytes := mul (regexFind "[0-9]+" $size) (ternary 1048576 1024 (hasSuffix "Ti" $size)) -}}
{{ .Values.master.volumeSizeLimitMB | default (min 8192 (div $mebibytes 128)) | int64 }}
{{- end -}}

{{- define "kelp.s3Secret" }}{{ .Values.auth.existingSecret | default (printf "%s-s3-secret" (include "kelp.name" .)) }}{{ end -}}
{{- define "kelp.clusterSecret" }}{{ .Values.auth.existingClusterSecret | default (printf "%s-cluster-keys" (include "kelp.name" .)) }}{{ end -}}
{{- define "kelp.s3Url" }}http{{ if .Values.s3.tlsSecret }}s{{ end }}://{{ include "kelp.name" . }}-s3.{{ .Release.Namespace }}.svc:8333{{ end -}}

{{- define "kelp.clusterKeys" -}}
{{- range $variable, $key := dict "SIGNING" "volume_write" "SIGNING_READ" "volume_read" "FILER_SIGNING" "filer_write" "FILER_SIGNING_READ" "filer_read" }}
- name: WEED_JWT_{{ $variable }}_KEY
  valueFrom: {secretKeyRef: {name: {{ include "kelp.clusterSecret" $ }}, key: {{ $key }}_key}}
{{- end }}
{{- end -}}

{{- define "kelp.adminKey" -}}
- name: AWS_ACCESS_KEY_ID
  valueFrom: {secretKeyRef: {name: {{ include "kelp.s3Secret" . }}, key: admin_access_key_id}}
- name: AWS_SECRET_ACCESS_KEY
  valueFrom: {secretKeyRef: {name: {{ include "kelp.s3Secret" . }}, key: admin_secret_access_key}}
{{- end -}}

{{/* What all pods share. Takes a list of the root context and the values that may have scheduling settings. */}}
{{- define "kelp.pod" -}}
enableServiceLinks: false
imagePullSecrets: {{ toJson (first .).Values.imagePullSecrets }}
{{- range $key, $value := pick (last .) "nodeSelector" "tolerations" "affinity" "priorityClassName" }}
{{ $key }}: {{ toJson $value }}
{{- end }}
{{- end -}}

{{/* An unprivileged container of Kelp's image. Takes a list of the root context and the values that have its resources. */}}
{{- define "kelp.container" -}}
{{- $ := first . -}}
image: {{ include "kelp.image" $ | quote }}
imagePullPolicy: {{ $.Values.image.pullPolicy }}
securityContext: {{ toJson $.Values.containerSecurityContext }}
resources: {{ toJson (last .).resources }}
{{- end -}}

{{/* Defines the shell function "kubernetes PATH [CURL OPTION...]", which calls the API server. The token is no
argument, which the node's users could read. */}}
{{- define "kelp.apiFunction" -}}
account=/var/run/secrets/kubernetes.io/serviceaccount
kubernetes() {
  path=$1
  shift
  curl -sS -m 20 --retry 5 --retry-connrefused --cacert $account/ca.crt -H @/dev/fd/3 \
    "$@" "https://kubernetes.default.svc/api/v1/$path" 3<<HEADER
Authorization: Bearer $(cat $account/token)
HEADER
}
{{- end -}}
