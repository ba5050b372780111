apiVersion: v2
name: grapevine
description: The Hyperledger Fabric peers of one organisation
type: application
version: 0.1.0-SNAPSHOT
appVersion: 0.1.0-SNAPSHOT
# A pod reads its ordinal from a label that Kubernetes 1.28 introduced.
kubeVersion: ">=1.28.0-0"
