apiVersion: v1
kind: Pod
metadata:
  name: {{ include "kelp.name" . }}-test
  namespace: {{ .Release.Namespace }}
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  {{- include "kelp.pod" (list . .Values.jobs) | nindent 2 }}
  securityContext: {{ toJson .Values.podSecurityContext }}
  automountServiceAccountToken: false
  restartPolicy: Never
  containers:
    - name: test
      {{- include "kelp.container" (list . .Values.jobs) | nindent 6 }}
      env: {{- include "kelp.adminKey" . | nindent 8 }}
      command:
        - /bin/sh
        - -euc
        - |
          # The certificate need not include the Service's name. The key is no argument, which the node's users could read.
          s3() {
            printf '%s:%s\n' "$AWS_ACCESS_KEY_ID" "$AWS_SECRET_ACCESS_KEY" | sed 's/[\\"]/\\&/g; s/.*/user = "&"/' |
              curl -K - -sS -k -m 60 --fail-with-body --aws-sigv4 aws:amz:us-east-1:s3 \
              -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' -H 'Content-Type: text/plain' "$@"
          }
          content=$(head -c 30000 /dev/urandom | base64)
          bucket={{ include "kelp.s3Url" . }}/helm-test-$(date +%s)
          s3 -X PUT "$bucket"
          trap 's3 -X DELETE "$bucket/object"; s3 -X DELETE "$bucket"' EXIT
          s3 -X PUT --data-binary "$content" "$bucket/object"
          [ "$(s3 "$bucket/object")" = "$content" ] || { echo "the object came back different" && exit 1; }
          echo "stored and read an object"
