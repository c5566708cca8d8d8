{{- if or .Values.buckets .Values.users .Values.policies }}
{{- $users := list }}
{{- range $i, $user := .Values.users }}
{{- $declared := omit $user "existingSecret" }}
{{- if $user.existingSecret }}
{{- $_ := set $declared "keys" (list (dict "accessKey" (printf "${ACCESS_KEY_%d}" $i) "secretKey" (printf "${SECRET_KEY_%d}" $i))) }}
{{- end }}
{{- $users = append $users $declared }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata: {{- include "kelp.metadata" (list . "apply") | nindent 2 }}
data:
  kelp.yaml: |
    {{- toYaml (dict "buckets" .Values.buckets "policies" .Values.policies "users" $users) | nindent 4 }}
---
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "kelp.metadata" (list . "apply") | nindent 2 }}
  annotations:
    helm.sh/hook: post-install,post-upgrade
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  backoffLimit: 1
  template:
    spec:
      {{- include "kelp.pod" (list . .Values.jobs) | nindent 6 }}
      securityContext: {{ toJson .Values.podSecurityContext }}
      automountServiceAccountToken: false
      restartPolicy: Never
      containers:
        - name: apply
          {{- include "kelp.container" (list . .Values.jobs) | nindent 10 }}
          command: [weed, apply, "-master={{ include "kelp.masters" . }}", -wait=4m, /declared/kelp.yaml]
          terminationMessagePolicy: FallbackToLogsOnError
          env:
            {{- include "kelp.clusterKeys" . | indent 12 }}
            {{- range $i, $user := .Values.users }}
            {{- with $user.existingSecret }}
            - {name: ACCESS_KEY_{{ $i }}, valueFrom: {secretKeyRef: {name: {{ . }}, key: access_key_id}}}
            - {name: SECRET_KEY_{{ $i }}, valueFrom: {secretKeyRef: {name: {{ . }}, key: secret_access_key}}}
            {{- end }}
            {{- end }}
          volumeMounts: [{name: tmp, mountPath: /tmp}, {name: declared, mountPath: /declared}]
      volumes: [{name: tmp, emptyDir: {}}, {name: declared, configMap: {name: {{ include "kelp.name" . }}-apply}}]
{{- end }}
