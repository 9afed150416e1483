{{- $self := list . "node" }}
{{- if gt (len .Release.Name) 24 }}
{{- fail "the release's name becomes part of node ids, and may have 24 characters" }}
{{- end }}
{{- if not (has (int .Values.node.count) (list 3 5 7)) }}
{{- fail "node.count must be 3, 5 or 7" }}
{{- end }}
{{- $strategy := .Values.node.updateStrategy | default "RollingUpdate" }}
{{- if not (has $strategy (list "RollingUpdate" "OnDelete")) }}
{{- fail "node.updateStrategy must be RollingUpdate or OnDelete" }}
{{- end }}
{{/* `helm template` sees no cluster, so the count is also in a field that the API server refuses to change. Three is unmarked. */}}
{{- $claimLabels := ternary dict (dict "rialto.io/voters" (toString .Values.node.count)) (eq (int .Values.node.count) 3) }}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (printf "%s-node" .Release.Name) }}
{{- if ne (get .metadata.annotations "rialto.io/voters") (toString $.Values.node.count) }}
{{- fail "node.count cannot change: the members are in the Raft log, and a StatefulSet does not change them" }}
{{- end }}
{{- $claimLabels = (first .spec.volumeClaimTemplates).metadata.labels }}
{{/* Kubernetes would replace a healthy pod although another is down. The override names a revision, so it cannot linger. */}}
{{- $ready := int (dig "status" "readyReplicas" 0 .) }}
{{- $mayStop := or (eq $strategy "OnDelete") $.Values.node.maintenance (eq (int $.Values.node.forceRevision) $.Release.Revision) }}
{{- if and (lt $ready (int $.Values.node.count)) (not $mayStop) }}
{{- fail (printf "only %d of %d voters are ready, so restarting another could take the quorum. Wait, or replace the broken pod first with node.updateStrategy=OnDelete (docs/operating/kubernetes.md). To accept an outage: --set node.forceRevision=%d" $ready (int $.Values.node.count) $.Release.Revision) }}
{{- end }}
{{- end }}
apiVersion: v1
kind: Service
metadata: {{- include "rialto.metadata" $self | nindent 2 }}
spec:
  clusterIP: None
  # Nodes must find each other before any of them is ready.
  publishNotReadyAddresses: true
  selector: {{- include "rialto.selector" $self | nindent 4 }}
  ports:
    - {name: grpc, port: 7001}
    - {name: raft, port: 7101}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {{- include "rialto.metadata" $self | nindent 2 }}
  annotations:
    rialto.io/voters: {{ .Values.node.count | quote }}
spec:
  serviceName: {{ .Release.Name }}-node
  replicas: {{ .Values.node.count }}
  # No node is ready without a quorum. Updates still go one pod at a time.
  podManagementPolicy: Parallel
  {{- if eq $strategy "OnDelete" }}
  updateStrategy: {type: OnDelete, rollingUpdate: null}
  {{- else }}
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
  {{- end }}
  selector:
    matchLabels: {{- include "rialto.selector" $self | nindent 6 }}
  template:
    metadata:
      labels: {{- include "rialto.selector" $self | nindent 8 }}
    spec: {{- include "rialto.pod" . | nindent 6 }}
      {{- include "rialto.serviceAccount" . | nindent 6 }}
      {{- if .Values.node.maintenance }}
      terminationGracePeriodSeconds: 1
      {{- end }}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: {{ .Values.node.topologyKey }}
              labelSelector:
                matchLabels: {{- include "rialto.selector" $self | nindent 18 }}
      containers:
        - name: node
          {{- include "rialto.container" . | nindent 10 }}
          {{- if .Values.node.maintenance }}
          command: [sleep, infinity]
          {{- else }}
          {{- include "rialto.probes" . | nindent 10 }}
          args:
            - node
            - --id=$(POD_NAME)
            - --members={{ include "rialto.members" . }}
            {{- with .Values.node.clusterId }}
            - {{ print "--cluster-id=" . | quote }}
            {{- end }}
            - --symbols={{ .Values.node.symbols }}
            # Not the volume's root, which may hold lost+found.
            - --data=/data/node
            - --tls=/tls
            - --quote-proxy={{ .Release.Name }}-quote-proxy.{{ include "rialto.domain" . }}:7300
            - --quote-keys=/quotes/quote-keys.txt
            {{- range .Values.node.extraArgs }}
            - {{ . | quote }}
            {{- end }}
          {{- end }}
          {{- $podName := fromYaml "{name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}" }}
          {{- /* Not --rejoin: an upgrade of the chart alone would stop a node whose image lacks the option. */}}
          {{- $rejoin := dict "name" "RIALTO_REJOIN" "value" "true" }}
          {{- include "rialto.env" (list . $podName $rejoin) | nindent 10 }}
          envFrom: {{ toJson .Values.node.envFrom }}
          ports:
            - {name: grpc, containerPort: 7001}
            - {name: raft, containerPort: 7101}
            - {name: metrics, containerPort: 7201}
          resources: {{ toJson .Values.node.resources }}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
            - {name: tls, mountPath: /tls, readOnly: true}
            - {name: quotes, mountPath: /quotes, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {}}
        - name: tls
          secret: {secretName: {{ .Values.secrets.tls }}, defaultMode: 0440}
        - name: quotes
          secret:
            secretName: {{ .Values.secrets.quoteKeys }}
            items: [{key: quote-keys.txt, path: quote-keys.txt}]
  volumeClaimTemplates:
    - metadata:
        name: data
        {{- with $claimLabels }}
        labels: {{ toJson . }}
        {{- end }}
      spec: {{- include "rialto.claim" (list . .Values.node.storage) | nindent 8 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{- include "rialto.metadata" $self | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "rialto.selector" $self | nindent 6 }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- include "rialto.metadata" $self | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{- include "rialto.selector" $self | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {{- include "rialto.selector" (list .) | nindent 14 }}
    - ports: [{port: 7201}]
    {{- with .Values.networkPolicy.clients }}
    - from: {{ toJson . }}
      ports: [{port: 7001}]
    {{- end }}
