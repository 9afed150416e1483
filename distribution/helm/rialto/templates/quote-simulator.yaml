{{- if not .Values.quoteProxy.prices }}
{{- $self := list . "quote-simulator" }}
apiVersion: v1
kind: Service
metadata: {{- include "rialto.metadata" $self | nindent 2 }}
spec:
  selector: {{- include "rialto.selector" $self | nindent 4 }}
  ports: [{name: quotes, port: 4444}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "rialto.metadata" $self | nindent 2 }}
spec:
  selector:
    matchLabels: {{- include "rialto.selector" $self | nindent 6 }}
  template:
    metadata:
      labels: {{- include "rialto.selector" $self | nindent 8 }}
    spec: {{- include "rialto.pod" . | nindent 6 }}
      containers:
        - name: quote-simulator
          {{- include "rialto.container" . | nindent 10 }}
          {{- with include "rialto.env" (list .) }}{{ . | nindent 10 }}{{ end }}
          args: [quote-simulator, "--health=0.0.0.0:7201"]
          {{- include "rialto.probes" . | nindent 10 }}
          resources: {{ toJson .Values.quoteProxy.resources }}
          volumeMounts: [{name: tmp, mountPath: /tmp}]
      volumes: [{name: tmp, emptyDir: {}}]
{{- end }}
