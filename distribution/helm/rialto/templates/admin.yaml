{{- $self := list . "admin" }}
# An idle pod for subcommands. In a node's pod they would compete for the memory of a voter.
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "rialto.metadata" $self | nindent 2 }}
spec:
  strategy: {type: Recreate}
  selector:
    matchLabels: {{- include "rialto.selector" $self | nindent 6 }}
  template:
    metadata:
      labels: {{- include "rialto.selector" $self | nindent 8 }}
    spec: {{- include "rialto.pod" . | nindent 6 }}
      {{- include "rialto.serviceAccount" . | nindent 6 }}
      terminationGracePeriodSeconds: 1
      containers:
        - name: admin
          {{- include "rialto.container" . | nindent 10 }}
          command: [sleep, infinity]
          envFrom: {{ toJson (.Values.backup.envFrom | default list) }}
          resources:
            requests: {cpu: 10m, memory: 16Mi}
            limits: {{ toJson (.Values.backup.resources).limits }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: ca, mountPath: /ca, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {{- include "rialto.caVolume" . | nindent 10 }}
