apiVersion: v1
kind: Service
metadata: {{- include "kelp.metadata" (list . "peers") | nindent 2 }}
spec:
  clusterIP: None
  # Pods need each other's addresses to become ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kelp
    app.kubernetes.io/instance: {{ .Release.Name }}
  ports: [{name: metrics, port: 9327, targetPort: metrics}]
---
apiVersion: v1
kind: Service
metadata:
  {{- include "kelp.metadata" (list . "s3") | nindent 2 }}
  annotations: {{ toJson .Values.s3.service.annotations }}
spec:
  type: {{ .Values.s3.service.type }}
  selector: {{- include "kelp.selector" (list . (include "kelp.componentOf" (list . "s3"))) | nindent 4 }}
  ports:
    - {name: s3, port: 8333, appProtocol: http{{ if .Values.s3.tlsSecret }}s{{ end }}}
    - {name: iceberg, port: 8181}
{{- if .Values.console.enabled }}
---
apiVersion: v1
kind: Service
metadata: {{- include "kelp.metadata" (list . "console") | nindent 2 }}
spec:
  selector: {{- include "kelp.selector" (list . (include "kelp.componentOf" (list . "console"))) | nindent 4 }}
  ports: [{name: console, port: 23646, appProtocol: http}]
{{- end }}
{{- range $component := list "s3" "console" }}
{{- with (get $.Values $component).ingress }}
{{- if .enabled }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  {{- include "kelp.metadata" (list $ $component) | nindent 2 }}
  annotations: {{ toJson .annotations }}
spec:
  {{- with .className }}
  ingressClassName: {{ . }}
  {{- end }}
  {{- $hosts := list (required (printf "%s.ingress.host is required" $component) .host) }}
  {{- if and (eq $component "s3") (has .host (splitList "," $.Values.s3.domainName)) }}
  {{- $hosts = append $hosts (printf "*.%s" .host) }}
  {{- end }}
  {{- with .tlsSecret }}
  tls: [{secretName: {{ . }}, hosts: {{ toJson $hosts }}}]
  {{- end }}
  rules:
    {{- range $hosts }}
    - host: {{ quote . }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend: {service: {name: {{ include "kelp.name" $ }}-{{ $component }}, port: {name: {{ $component }}}}}
    {{- end }}
{{- end }}
{{- end }}
{{- end }}
