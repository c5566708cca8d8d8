{{/* The arguments of weed for a component. Takes a list of the root context and the component. */}}
{{- define "kelp.arguments" -}}
{{- $ := first . -}}
{{- $component := last . -}}
{{- $masters := include "kelp.masters" $ -}}
- {{ ternary "admin" $component (eq $component "console") }}
- -ip.bind=0.0.0.0
{{- if ne $component "console" }}
- -metricsPort=9327
{{- end }}
{{- if not (has $component (list "s3" "console")) }}
- -ip=$(POD_NAME).{{ include "kelp.peerDomain" $ }}
{{- end }}
{{- if has $component (list "server" "master") }}
{{- $prefix := ternary "master." "" (eq $component "server") }}
- -{{ $prefix }}peers={{ $masters }}
- -{{ $prefix }}defaultReplication={{ include "kelp.replication" $ }}
- -{{ $prefix }}volumeSizeLimitMB={{ include "kelp.volumeSizeLimitMB" $ }}
{{- end }}
{{- if has $component (list "server" "s3") }}
{{- $prefix := ternary "s3." "" (eq $component "server") }}
{{- with $.Values.s3.domainName }}
- -{{ $prefix }}domainName={{ . }}
{{- end }}
{{- with $.Values.s3.trustedProxies }}
- -{{ $prefix }}trustedProxies={{ join "," . }}
{{- end }}
{{- if $.Values.s3.tlsSecret }}
- -{{ $prefix }}cert.file=/tls/tls.crt
- -{{ $prefix }}key.file=/tls/tls.key
{{- end }}
{{- end }}
{{- if eq $component "server" }}
- -dir=/data
- -volume.max=0
- -s3
- -admin={{ $.Values.console.enabled }}
- -admin.loginLink=false
{{- else if eq $component "master" }}
- -mdir=/data
{{- else if eq $component "volume" }}
- -dir=/data
- -max=0
- -master={{ $masters }}
{{- else if eq $component "filer" }}
- -master={{ $masters }}
{{- else if eq $component "s3" }}
- -filer={{ include "kelp.filers" $ }}
{{- else }}
- -master={{ $masters }}
- -dataDir=/tmp/console
- -loginLink=false
{{- end }}
{{- end -}}

{{/* The pod template of a component. Takes a list of the root context, the component and its values. */}}
{{- define "kelp.serverPod" -}}
{{- $ := first . -}}
{{- $component := index . 1 -}}
{{- $values := last . -}}
{{- $hasS3 := has $component (list "server" "s3") -}}
{{- $hasTls := and $hasS3 $.Values.s3.tlsSecret -}}
{{- $hasRack := and $.Values.topology.zonesAsRacks (has $component (list "server" "volume")) -}}
{{- $port := get (dict "server" 8333 "master" 9333 "volume" 8080 "filer" 8888 "s3" 8333 "console" 23646) $component -}}
metadata:
  labels:
    {{- include "kelp.selector" (list $ $component) | nindent 4 }}
    {{- with $values.podLabels }}{{ toYaml . | nindent 4 }}{{ end }}
  {{- with $values.podAnnotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  {{- include "kelp.pod" (list $ $values) | nindent 2 }}
  securityContext: {{ toJson $.Values.podSecurityContext }}
  automountServiceAccountToken: {{ $hasRack }}
  terminationGracePeriodSeconds: 60
  # The servers use full names, which need no search through other domains.
  dnsConfig: {options: [{name: ndots, value: "4"}]}
  topologySpreadConstraints:
    {{- range $key := compact (list "kubernetes.io/hostname" (ternary "topology.kubernetes.io/zone" "" $.Values.topology.zonesAsRacks)) }}
    - topologyKey: {{ $key }}
      maxSkew: 1
      nodeTaintsPolicy: Honor
      whenUnsatisfiable: {{ $.Values.topology.whenUnsatisfiable }}
      labelSelector:
        matchLabels: {{- include "kelp.selector" (list $ $component) | nindent 10 }}
    {{- end }}
  {{- if $hasRack }}
  serviceAccountName: {{ include "kelp.name" $ }}-topology
  initContainers:
    - name: zone
      {{- include "kelp.container" (list $ $.Values.jobs) | nindent 6 }}
      command:
        - /bin/sh
        - -euc
        - |
          {{- include "kelp.apiFunction" $ | nindent 10 }}
          zone=$(kubernetes "nodes/$NODE?pretty=true" -f | sed -n 's|^ *"topology.kubernetes.io/zone": "\(.*\)".*|\1|p')
          [ -n "$zone" ] || { echo "cannot read the label topology.kubernetes.io/zone of node $NODE" && exit 1; }
          echo "rack=$zone" >/tmp/options
      env: [{name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
      volumeMounts: [{name: tmp, mountPath: /tmp}]
  {{- end }}
  containers:
    - name: kelp
      {{- include "kelp.container" (list $ $values) | nindent 6 }}
      {{- if eq $component "server" }}
      # Only the first three pods run a master.
      command: [/bin/sh, -c, '[ "${POD_NAME##*-}" -lt 3 ] || set -- "$@" -master=false; exec weed "$@"', weed]
      {{- else }}
      command: [weed]
      {{- end }}
      args:
        {{- include "kelp.arguments" (list $ $component) | nindent 8 }}
        {{- if $hasRack }}
        - -options=/tmp/options
        {{- end }}
        {{- with $values.extraArgs }}{{ toYaml . | nindent 8 }}{{ end }}
      env:
        - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: WEED_LOGTOSTDERR, value: "true"}
        - {name: WEED_GUARD_REQUIRE_TOKEN, value: "true"}
        # For "weed shell" in this pod.
        - {name: WEED_CLUSTER_DEFAULT, value: kelp}
        - {name: WEED_CLUSTER_KELP_MASTER, value: {{ include "kelp.masters" $ | quote }}}
        {{- include "kelp.clusterKeys" $ | indent 8 }}
        {{- if or $hasS3 (eq $component "console") }}{{ include "kelp.adminKey" $ | nindent 8 }}{{ end }}
        {{- range $name, $value := $values.extraEnvironmentVars }}
        - {name: {{ $name }}, value: {{ quote $value }}}
        {{- end }}
      ports:
        - {name: main, containerPort: {{ $port }}}
        {{- if ne $component "console" }}
        - {name: metrics, containerPort: 9327}
        {{- end }}
      # There is no liveness probe: a server that waits for its peers would be restarted in vain, and one that fails exits.
      readinessProbe:
        {{- if eq $component "console" }}
        tcpSocket: {port: main}
        {{- else }}
        httpGet:
          port: main
          path: /readyz{{ if eq $component "volume" }}?master=true{{ end }}
          scheme: {{ if $hasTls }}HTTPS{{ else }}HTTP{{ end }}
        {{- end }}
        periodSeconds: 2
        timeoutSeconds: 5
        failureThreshold: 5
      {{- if $hasS3 }}
      # Every node has to remove the pod from the Service before it stops accepting requests.
      lifecycle: {preStop: {sleep: {seconds: 5}}}
      {{- end }}
      volumeMounts:
        - {name: tmp, mountPath: /tmp}
        {{- if $values.data }}
        - {name: data, mountPath: /data}
        {{- end }}
        {{- if $hasTls }}
        - {name: tls, mountPath: /tls, readOnly: true}
        {{- end }}
  volumes:
    - {name: tmp, emptyDir: {}}
    {{- if $hasTls }}
    - {name: tls, secret: {secretName: {{ $.Values.s3.tlsSecret }}}}
    {{- end }}
{{- end -}}
