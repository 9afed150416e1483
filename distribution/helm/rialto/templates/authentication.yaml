{{- $self := list . "authentication" }}
# One for each revision, because a Job cannot be changed. A hook would deadlock --wait: gateways are ready only after this.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-authentication-{{ .Release.Revision }}
  labels: {{- include "rialto.selector" $self | nindent 4 }}
spec:
  backoffLimit: 50
  template:
    metadata:
      labels: {{- include "rialto.selector" $self | nindent 8 }}
    spec: {{- include "rialto.pod" . | nindent 6 }}
      restartPolicy: OnFailure
      containers:
        - name: authentication
          {{- include "rialto.container" . | nindent 10 }}
          # The login succeeds only if the password is root's, whoever has enabled authentication.
          command:
            - sh
            - -c
            - /opt/rialto/bin/rialto access close "$@"; /opt/rialto/bin/rialto login "$@"
            - sh
          args:
            - root
            - --password-file=/root-password/password
            - --endpoints={{ include "rialto.endpoints" . }}
            - --tls=/ca
          resources: {{ toJson .Values.quoteProxy.resources }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: ca, mountPath: /ca, readOnly: true}
            - {name: root, mountPath: /root-password, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {{- include "rialto.caVolume" . | nindent 10 }}
        - name: root
          secret: {secretName: {{ .Values.secrets.root }}, defaultMode: 0440}
