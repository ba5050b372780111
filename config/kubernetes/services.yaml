# For other peers. They must reach a peer that is not ready too, or it could never catch up.
apiVersion: v1
kind: Service
metadata:
  name: grapevine-gossip
  labels: {app.kubernetes.io/name: grapevine}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: grapevine}
  ports:
    - {name: peer, port: 7051, targetPort: peer}
    - {name: operations, port: 9443, targetPort: operations}
---
# For applications: the peer is behind it only while it is healthy.
apiVersion: v1
kind: Service
metadata:
  name: grapevine
  labels: {app.kubernetes.io/name: grapevine}
spec:
  selector: {app.kubernetes.io/name: grapevine}
  ports:
    - {name: peer, port: 7051, targetPort: peer}
