# The manual is docs/operating/kubernetes.md.

# Required: the image that you built from Rialto's Dockerfile and pushed.
image: ""
imagePullSecrets: []
clusterDomain: cluster.local
# For all volumes; empty for the cluster's default.
storageClassName: ""
# For nodes, backups and the admin pod, such as an account with an IAM role for S3; empty for the namespace's default.
serviceAccountName: ""

# For nodes, quote proxies, gateways and backups (docs/operating/logging.md).
logging:
  # Such as "warn,io.rialto.node=debug"; empty for the default.
  level: ""
  # text or json; empty for text.
  format: ""

# Secrets that you create before the installation.
secrets:
  # nodes-ca.crt, clients-ca.crt, node.crt, node.key
  tls: rialto-tls
  # tls.crt, tls.key
  gatewayTls: rialto-gateway-tls
  # quote-signing-key.pem, quote-keys.txt
  quoteKeys: rialto-quote-keys
  # password: that of the administrator root
  root: rialto-root

node:
  # Fixed at installation: voters are never scaled.
  count: 3
  # course or exchange; counts at installation only.
  symbols: exchange
  # The manual says how to grow it.
  storage: 20Gi
  # With OnDelete, an upgrade restarts no node, and you delete the pods in turn. Use that with `helm template`.
  updateStrategy: RollingUpdate
  # The revision whose upgrade may go on although a voter is unready. The refusal names the number.
  forceRevision: 0
  # Runs the pods without their nodes, so that you can fill or inspect the volumes. The cluster is down meanwhile.
  maintenance: false
  # After a restore, the id that it printed.
  clusterId: ""
  # No two nodes share a value of this label.
  topologyKey: kubernetes.io/hostname
  resources:
    requests: {cpu: "1", memory: 1Gi}
    limits: {memory: 1Gi}
  extraArgs: []
  # Such as AWS credentials for an archive.
  envFrom: []

quoteProxy:
  # finnhub or twelvedata, with the key in envFrom; empty for simulated prices.
  prices: ""
  # Counts at installation only. Empty for Parallel, but with `helm template` for OrderedReady.
  podManagementPolicy: ""
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 256Mi}
  extraArgs: []
  envFrom: []

gateway:
  minReplicas: 2
  maxReplicas: 10
  # Percent of the CPU request.
  targetCpuUtilization: 70
  # How long a stopping gateway goes on serving while the Service drops it.
  drainSeconds: 10
  serviceType: ClusterIP
  # The heap takes half of the limit. The rest must be 300Mi or more (docs/operating/scaling.md).
  resources:
    requests: {cpu: 500m, memory: 640Mi}
    limits: {memory: 640Mi}
  extraArgs: []

backup:
  enabled: true
  # s3://BUCKET/PREFIX, or a folder below /data, which is a volume of its own.
  to: /data/backups
  schedule: "17 * * * *"
  keep: 7d
  # A job that has not succeeded by then fails, and makes way for the next.
  activeDeadlineSeconds: 3000
  storage: 50Gi
  resources:
    requests: {cpu: 250m, memory: 1Gi}
    limits: {memory: 1Gi}
  # Such as --s3-endpoint=URL.
  extraArgs: []
  # Such as AWS credentials. The admin pod gets them too.
  envFrom: []

networkPolicy:
  # NetworkPolicy peers beside this release's pods that may reach the nodes' gRPC port.
  clients: []
