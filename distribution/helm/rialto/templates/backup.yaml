{{- define "rialto.backupTo" -}}
{{ .Values.backup.to | default "/data/backups" }}
{{- end }}

{{- define "rialto.backup" -}}
{{- $to := include "rialto.backupTo" . -}}
{{- $onVolume := hasPrefix "/data/" $to -}}
# A pod that stays pending would hold up all later backups.
activeDeadlineSeconds: {{ .Values.backup.activeDeadlineSeconds | default 3000 | int }}
template:
  metadata:
    labels: {{- include "rialto.selector" (list . "backup") | nindent 6 }}
  spec: {{- include "rialto.pod" . | nindent 4 }}
    {{- include "rialto.serviceAccount" . | nindent 4 }}
    restartPolicy: OnFailure
    {{- if $onVolume }}
    # Nodes know a folder by host and path, and would retain log for each pod's. A bucket's lock needs distinct names.
    hostname: {{ .Release.Name }}-backup
    {{- end }}
    containers:
      - name: backup
        {{- include "rialto.container" . | nindent 8 }}
        {{- with include "rialto.env" (list .) }}{{ . | nindent 8 }}{{ end }}
        args:
          - backup
          - {{ $to | quote }}
          - --keep={{ .Values.backup.keep }}
          - --endpoints={{ include "rialto.endpoints" . }}
          - --tls=/ca
          - --as=root
          - --password-file=/root-password/password
          {{- range .Values.backup.extraArgs }}
          - {{ . | quote }}
          {{- end }}
        envFrom: {{ toJson (.Values.backup.envFrom | default list) }}
        resources: {{ toJson .Values.backup.resources }}
        volumeMounts:
          {{- if $onVolume }}
          - {name: data, mountPath: /data}
          {{- end }}
          - {name: tmp, mountPath: /tmp}
          - {name: ca, mountPath: /ca, readOnly: true}
          - {name: root, mountPath: /root-password, readOnly: true}
    volumes:
      {{- if $onVolume }}
      - {name: data, persistentVolumeClaim: {claimName: {{ .Release.Name }}-backup } }
      {{- end }}
      - {name: tmp, emptyDir: {}}
      - {{- include "rialto.caVolume" . | nindent 8 }}
      - name: root
        secret: {secretName: {{ .Values.secrets.root }}, defaultMode: 0440}
{{- end }}

{{- if .Values.backup.enabled }}
{{- $self := list . "backup" }}
{{- $to := include "rialto.backupTo" . }}
{{- if or (not (regexMatch "^(/data/|s3://)." $to)) (contains "/.." $to) }}
{{- fail "backup.to must be s3://BUCKET/PREFIX, or a folder below /data, which is the backup volume" }}
{{- end }}
{{- if hasPrefix "/data/" $to }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {{- include "rialto.metadata" $self | nindent 2 }}
  annotations:
    helm.sh/resource-policy: keep
spec: {{- include "rialto.claim" (list . .Values.backup.storage) | nindent 2 }}
{{- end }}
---
apiVersion: batch/v1
kind: CronJob
metadata: {{- include "rialto.metadata" $self | nindent 2 }}
spec:
  schedule: {{ .Values.backup.schedule | quote }}
  concurrencyPolicy: Forbid
  {{- if .Values.node.maintenance }}
  suspend: true
  {{- end }}
  jobTemplate:
    spec:
      # The retries outlast the five minutes for which a killed backup holds a bucket's lock.
      backoffLimit: 7
      {{- include "rialto.backup" . | nindent 6 }}
{{- if not .Values.node.maintenance }}
---
# Binds a volume that waits for its first pod, and tries the settings at once. It fails until authentication is enabled.
{{ include "rialto.job" (list . "backup" (print "backoffLimit: 50\n" (include "rialto.backup" .))) }}
{{- end }}
{{- end }}
