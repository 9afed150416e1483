{{- if .Values.backup.enabled }}
{{- $self := list . "backup" }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {{- include "rialto.metadata" $self | nindent 2 }}
  annotations:
    helm.sh/resource-policy: keep
spec: {{- include "rialto.claim" (list . .Values.backup.storage) | nindent 2 }}
---
apiVersion: batch/v1
kind: CronJob
metadata: {{- include "rialto.metadata" $self | nindent 2 }}
spec:
  schedule: {{ .Values.backup.schedule | quote }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      template:
        metadata:
          labels: {{- include "rialto.selector" $self | nindent 12 }}
        spec: {{- include "rialto.pod" . | nindent 10 }}
          restartPolicy: OnFailure
          # Nodes know a folder by host and path, and would retain log for each pod's.
          hostname: {{ .Release.Name }}-backup
          containers:
            - name: backup
              {{- include "rialto.container" . | nindent 14 }}
              args:
                - backup
                - /data/backups
                - --keep={{ .Values.backup.keep }}
                - --endpoints={{ include "rialto.endpoints" . }}
                - --tls=/ca
                - --as=root
                - --password-file=/root-password/password
              resources: {{ toJson .Values.backup.resources }}
              volumeMounts:
                - {name: data, mountPath: /data}
                - {name: tmp, mountPath: /tmp}
                - {name: ca, mountPath: /ca, readOnly: true}
                - {name: root, mountPath: /root-password, readOnly: true}
          volumes:
            - {name: data, persistentVolumeClaim: {claimName: {{ .Release.Name }}-backup } }
            - {name: tmp, emptyDir: {}}
            - {{- include "rialto.caVolume" . | nindent 14 }}
            - name: root
              secret: {secretName: {{ .Values.secrets.root }}, defaultMode: 0440}
{{- end }}
