{{- /*
A job generates missing Secrets, because keys that a template generates change with every "helm template", and thus with
every sync of Argo CD. Like the claims, these Secrets outlive the release.
*/}}
{{- define "kelp.keysMetadata" -}}
{{ include "kelp.metadata" (list (first .) "keys") }}
annotations:
  helm.sh/hook: pre-install,pre-upgrade
  helm.sh/hook-weight: {{ last . | quote }}
  helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
{{- end }}
{{- if not (and .Values.auth.existingSecret .Values.auth.existingClusterSecret) }}
apiVersion: v1
kind: ServiceAccount
metadata: {{- include "kelp.keysMetadata" (list . 0) | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{- include "kelp.keysMetadata" (list . 0) | nindent 2 }}
rules: [{apiGroups: [""], resources: [secrets], verbs: [create]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{- include "kelp.keysMetadata" (list . 1) | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ include "kelp.name" . }}-keys}
subjects: [{kind: ServiceAccount, name: {{ include "kelp.name" . }}-keys, namespace: {{ .Release.Namespace }}}]
---
apiVersion: batch/v1
kind: Job
metadata: {{- include "kelp.keysMetadata" (list . 2) | nindent 2 }}
spec:
  backoffLimit: 3
  template:
    spec:
      {{- include "kelp.pod" (list . .Values.jobs) | nindent 6 }}
      securityContext: {{ toJson .Values.podSecurityContext }}
      serviceAccountName: {{ include "kelp.name" . }}-keys
      restartPolicy: Never
      containers:
        - name: keys
          {{- include "kelp.container" (list . .Values.jobs) | nindent 10 }}
          command:
            - /bin/sh
            - -euc
            - |
              {{- include "kelp.apiFunction" . | nindent 14 }}
              random() { head -c 4096 /dev/urandom | tr -dc "$1" | cut -c "1-$2"; }
              key() { printf '"%s": "%s"' "$1" "$(random A-Za-z0-9 40)"; }
              create() {
                status=$(printf '{"metadata": {"name": "%s"}, "stringData": {%s}}' "$1" "$2" |
                  kubernetes namespaces/{{ .Release.Namespace }}/secrets -H 'Content-Type: application/json' -d @- -o /dev/null -w '%{http_code}')
                case $status in
                  201) echo "created Secret $1" ;;
                  409) echo "kept Secret $1" ;;
                  *) echo "cannot create Secret $1: status $status" && exit 1 ;;
                esac
              }
              {{- if not .Values.auth.existingSecret }}
              create {{ include "kelp.s3Secret" . }} "\"admin_access_key_id\": \"$(random A-Z0-9 20)\", $(key admin_secret_access_key)"
              {{- end }}
              {{- if not .Values.auth.existingClusterSecret }}
              create {{ include "kelp.clusterSecret" . }} "$(key volume_write_key), $(key volume_read_key), $(key filer_write_key), $(key filer_read_key)"
              {{- end }}
{{- end }}
