{{- $self := list . "gateway" }}
apiVersion: v1
kind: Service
metadata: {{- include "rialto.metadata" $self | nindent 2 }}
spec:
  type: {{ .Values.gateway.serviceType }}
  selector: {{- include "rialto.selector" $self | nindent 4 }}
  ports: [{name: https, port: 443, targetPort: 7400}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "rialto.metadata" $self | nindent 2 }}
spec:
  strategy:
    rollingUpdate: {maxUnavailable: 0}
  selector:
    matchLabels: {{- include "rialto.selector" $self | nindent 6 }}
  template:
    metadata:
      labels: {{- include "rialto.selector" $self | nindent 8 }}
    spec: {{- include "rialto.pod" . | nindent 6 }}
      # Requests in flight get 10 s after the drain.
      terminationGracePeriodSeconds: {{ add .Values.gateway.drainSeconds 15 }}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "rialto.selector" $self | nindent 14 }}
      containers:
        - name: gateway
          {{- include "rialto.container" . | nindent 10 }}
          {{- with include "rialto.env" (list .) }}{{ . | nindent 10 }}{{ end }}
          # Without --open it exits, and is restarted, until authentication is enabled.
          args:
            - console
            - --endpoints={{ include "rialto.endpoints" . }}
            - --tls=/ca
            - --listen=0.0.0.0
            - --certificate=/certificate
            - --drain-seconds={{ .Values.gateway.drainSeconds }}
            - --machine-keys=/tmp/machine-keys
            {{- range .Values.gateway.extraArgs }}
            - {{ . | quote }}
            {{- end }}
          ports:
            - {name: https, containerPort: 7400}
            - {name: metrics, containerPort: 7201}
          {{- include "rialto.probes" . | nindent 10 }}
          resources: {{ toJson .Values.gateway.resources }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: ca, mountPath: /ca, readOnly: true}
            - {name: certificate, mountPath: /certificate, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {{- include "rialto.caVolume" . | nindent 10 }}
        - name: certificate
          secret: {secretName: {{ .Values.secrets.gatewayTls }}, defaultMode: 0440}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {{- include "rialto.metadata" $self | nindent 2 }}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: {{ .Release.Name }}-gateway }
  minReplicas: {{ .Values.gateway.minReplicas }}
  maxReplicas: {{ .Values.gateway.maxReplicas }}
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: {{ .Values.gateway.targetCpuUtilization }} }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{- include "rialto.metadata" $self | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "rialto.selector" $self | nindent 6 }}
