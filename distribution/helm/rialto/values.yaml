# The manual is docs/operating/kubernetes.md.

# Required: the image that you built from Rialto's Dockerfile and pushed.
image: ""
imagePullSecrets: []
clusterDomain: cluster.local
# For all volumes; empty for the cluster's default.
storageClassName: ""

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
  storage: 20Gi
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
  resources:
    requests: {cpu: 500m, memory: 384Mi}
    limits: {memory: 384Mi}
  extraArgs: []

backup:
  enabled: true
  schedule: "17 * * * *"
  keep: 7d
  storage: 50Gi
  resources:
    requests: {cpu: 250m, memory: 1Gi}
    limits: {memory: 1Gi}

networkPolicy:
  # NetworkPolicy peers beside this release's pods that may reach the nodes' gRPC port.
  clients: []
