{{- define "rialto.authentication" -}}
backoffLimit: 50
template:
  metadata:
    labels: {{- include "rialto.selector" (list . "authentication") | nindent 6 }}
  spec: {{- include "rialto.pod" . | nindent 4 }}
    restartPolicy: OnFailure
    containers:
      - name: authentication
        {{- include "rialto.container" . | nindent 8 }}
        # The login succeeds only if the password is root's, whoever has enabled authentication.
        # Until then nodes serve only callers with a certificate. The nodes' own needs no further Secret.
        command:
          - sh
          - -c
          - /opt/rialto/bin/rialto access close "$@" --tls=/certificate; /opt/rialto/bin/rialto login "$@" --tls=/ca
          - sh
        args:
          - root
          - --password-file=/root-password/password
          - --endpoints={{ include "rialto.endpoints" . }}
        resources: {{ toJson .Values.quoteProxy.resources }}
        volumeMounts:
          - {name: tmp, mountPath: /tmp}
          - {name: ca, mountPath: /ca, readOnly: true}
          - {name: certificate, mountPath: /certificate, readOnly: true}
          - {name: root, mountPath: /root-password, readOnly: true}
    volumes:
      - {name: tmp, emptyDir: {}}
      - {{- include "rialto.caVolume" . | nindent 8 }}
      - name: certificate
        secret:
          secretName: {{ .Values.secrets.tls }}
          defaultMode: 0440
          items: [{key: nodes-ca.crt, path: nodes-ca.crt}, {key: node.crt, path: client.crt}, {key: node.key, path: client.key}]
      - name: root
        secret: {secretName: {{ .Values.secrets.root }}, defaultMode: 0440}
{{- end }}
{{- if not .Values.node.maintenance }}
# A hook would deadlock --wait: gateways are ready only after this.
{{ include "rialto.job" (list . "authentication" (include "rialto.authentication" .)) }}
{{- end }}
