{{/* `helm upgrade --reuse-values` passes none of this chart's defaults, so each newer value may be missing. */}}

{{- define "rialto.selector" -}}
app.kubernetes.io/name: rialto
app.kubernetes.io/instance: {{ (index . 0).Release.Name | quote }}
{{- if gt (len .) 1 }}
app.kubernetes.io/component: {{ index . 1 }}
{{- end }}
{{- end }}

{{/* The name and the labels of one component's objects. */}}
{{- define "rialto.metadata" -}}
name: {{ (index . 0).Release.Name }}-{{ index . 1 }}
labels: {{- include "rialto.selector" . | nindent 2 }}
{{- end }}

{{- define "rialto.domain" -}}
{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* A node's host name, which stays when its address changes. */}}
{{- define "rialto.nodeHost" -}}
{{- $root := index . 0 -}}
{{ $root.Release.Name }}-node-{{ index . 1 }}.{{ $root.Release.Name }}-node.{{ include "rialto.domain" $root }}
{{- end }}

{{- define "rialto.endpoints" -}}
{{- range $i := until (int .Values.node.count) -}}
{{ if $i }},{{ end }}{{ include "rialto.nodeHost" (list $ $i) }}:7001
{{- end }}
{{- end }}

{{- define "rialto.members" -}}
{{- range $i := until (int .Values.node.count) -}}
{{- $host := include "rialto.nodeHost" (list $ $i) -}}
{{ if $i }},{{ end }}{{ $.Release.Name }}-node-{{ $i }}={{ $host }}:7101/{{ $host }}:7001
{{- end }}
{{- end }}

{{- define "rialto.pod" -}}
automountServiceAccountToken: false
# Kubernetes would add variables named RIALTO_*, as Rialto's own are.
enableServiceLinks: false
imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
securityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
{{- end }}

{{/* For the pods that use S3. */}}
{{- define "rialto.serviceAccount" -}}
{{- with .Values.serviceAccountName }}serviceAccountName: {{ . | quote }}{{ end }}
{{- end }}

{{/* A Job cannot be changed, so a hash of its specification names it. Arguments: the root, a component, the specification. */}}
{{- define "rialto.job" -}}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ (index . 0).Release.Name }}-{{ index . 1 }}-{{ index . 2 | sha256sum | trunc 8 }}
  labels: {{- include "rialto.selector" . | nindent 4 }}
spec: {{- index . 2 | nindent 2 }}
{{- end }}

{{- define "rialto.container" -}}
image: {{ required "set image to the one that you built and pushed" .Values.image | quote }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{/* A container's `env`, if it has any. Arguments: the root, and the container's own variables. */}}
{{- define "rialto.env" -}}
{{- $logging := (first .).Values.logging | default dict }}
{{- $variables := rest . }}
{{- with $logging.level }}{{ $variables = append $variables (dict "name" "RIALTO_LOG_LEVEL" "value" .) }}{{ end }}
{{- with $logging.format }}{{ $variables = append $variables (dict "name" "RIALTO_LOG_FORMAT" "value" .) }}{{ end }}
{{- with $variables }}env: {{ toJson . }}{{ end }}
{{- end }}

{{- define "rialto.probes" -}}
startupProbe:
  httpGet: {path: /live, port: 7201}
  periodSeconds: 2
  timeoutSeconds: 2
  failureThreshold: 300
livenessProbe:
  httpGet: {path: /live, port: 7201}
  timeoutSeconds: 5
  failureThreshold: 6
readinessProbe:
  httpGet: {path: /ready, port: 7201}
  periodSeconds: 2
  timeoutSeconds: 2
{{- end }}

{{/* For clients, which must not have a node's key. */}}
{{- define "rialto.caVolume" -}}
name: ca
secret:
  secretName: {{ .Values.secrets.tls }}
  items: [{key: nodes-ca.crt, path: nodes-ca.crt}]
{{- end }}

{{- define "rialto.claim" -}}
accessModes: [ReadWriteOnce]
resources:
  requests: {storage: {{ index . 1 }} }
{{- with (index . 0).Values.storageClassName }}
storageClassName: {{ . }}
{{- end }}
{{- end }}
