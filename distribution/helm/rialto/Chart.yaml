apiVersion: v2
name: rialto
description: A fault-tolerant replicated trading service, with mTLS, authentication, backups and autoscaled HTTP gateways
type: application
version: 0.5.0
appVersion: "0.5.0"
kubeVersion: ">=1.25.0-0"
