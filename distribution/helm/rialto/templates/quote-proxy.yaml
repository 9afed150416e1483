{{- $self := list . "quote-proxy" }}
{{/*
Under OrderedReady an upgrade never replaces an unready pod. The policy cannot change, so an existing one stays, and Parallel is
the default only where the cluster is visible: with `helm template`, a StatefulSet of the first chart may exist unseen.
*/}}
{{- $seesCluster := not (empty (lookup "v1" "Secret" .Release.Namespace .Values.secrets.quoteKeys)) }}
{{- $policy := .Values.quoteProxy.podManagementPolicy | default (ternary "Parallel" "OrderedReady" $seesCluster) }}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (printf "%s-quote-proxy" .Release.Name) }}
{{- $policy = .spec.podManagementPolicy }}
{{- end }}
apiVersion: v1
kind: Service
metadata: {{- include "rialto.metadata" $self | nindent 2 }}
spec:
  clusterIP: None
  # An unready proxy still serves cached prices, and finds out by requests that its source is back.
  publishNotReadyAddresses: true
  selector: {{- include "rialto.selector" $self | nindent 4 }}
  ports: [{name: grpc, port: 7300}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {{- include "rialto.metadata" $self | nindent 2 }}
spec:
  serviceName: {{ .Release.Name }}-quote-proxy
  replicas: 1
  podManagementPolicy: {{ $policy }}
  selector:
    matchLabels: {{- include "rialto.selector" $self | nindent 6 }}
  template:
    metadata:
      labels: {{- include "rialto.selector" $self | nindent 8 }}
    spec: {{- include "rialto.pod" . | nindent 6 }}
      # The proxy keeps its request budget beside its key, so that folder cannot be the Secret.
      initContainers:
        - name: key
          {{- include "rialto.container" . | nindent 10 }}
          command: [sh, -c, "umask 077 && cat /key/quote-signing-key.pem >/data/quote-signing-key.pem"]
          resources: {{ toJson .Values.quoteProxy.resources }}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: key, mountPath: /key, readOnly: true}
      containers:
        - name: quote-proxy
          {{- include "rialto.container" . | nindent 10 }}
          {{- with include "rialto.env" (list .) }}{{ . | nindent 10 }}{{ end }}
          args:
            - quote-proxy
            - --tls=/tls
            {{- if .Values.quoteProxy.prices }}
            - --prices={{ .Values.quoteProxy.prices }}
            {{- else }}
            - --source={{ .Release.Name }}-quote-simulator.{{ include "rialto.domain" . }}:4444
            {{- end }}
            {{- range .Values.quoteProxy.extraArgs }}
            - {{ . | quote }}
            {{- end }}
          envFrom: {{ toJson .Values.quoteProxy.envFrom }}
          ports:
            - {name: grpc, containerPort: 7300}
            - {name: metrics, containerPort: 7201}
          {{- include "rialto.probes" . | nindent 10 }}
          resources: {{ toJson .Values.quoteProxy.resources }}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
            - {name: tls, mountPath: /tls, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {}}
        - name: tls
          secret: {secretName: {{ .Values.secrets.tls }}, defaultMode: 0440}
        - name: key
          secret: {secretName: {{ .Values.secrets.quoteKeys }}, defaultMode: 0440}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {{- include "rialto.claim" (list . "1Gi") | nindent 8 }}
