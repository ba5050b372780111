# One peer. Each peer needs an identity of its own, so never raise the replicas. The chart in config/chart runs several peers.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: grapevine
  labels: {app.kubernetes.io/name: grapevine}
spec:
  serviceName: grapevine-gossip
  replicas: 1
  podManagementPolicy: Parallel # with OrderedReady, a change could not repair a pod that is not ready
  selector:
    matchLabels: {app.kubernetes.io/name: grapevine}
  template:
    metadata:
      labels: {app.kubernetes.io/name: grapevine}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: peer
          image: grapevine:0.1.0-SNAPSHOT
          args: [node, start, --config, /etc/grapevine/core.yaml]
          env:
            - {name: FABRIC_LOGGING_SPEC, value: info}
          ports:
            - {name: peer, containerPort: 7051}
            - {name: operations, containerPort: 9443}
          # Never use /readyz for liveness: a restart renews no certificate.
          startupProbe: {httpGet: {path: /livez, port: operations}, periodSeconds: 2, timeoutSeconds: 8, failureThreshold: 300}
          livenessProbe: {httpGet: {path: /livez, port: operations}, periodSeconds: 10, timeoutSeconds: 8, failureThreshold: 6}
          # It must notice a drain within peer.shutdown.delay, because a renewal restarts the peer inside its pod.
          readinessProbe: {httpGet: {path: /readyz, port: operations}, periodSeconds: 1, timeoutSeconds: 5, failureThreshold: 2}
          resources: # Java takes a quarter of the limit for its heap
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/grapevine}
            - {name: config, mountPath: /etc/grapevine, readOnly: true}
            - {name: identity, mountPath: /run/identity, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: config, configMap: {name: grapevine}}
        - {name: tmp, emptyDir: {}}
        - name: identity
          secret:
            secretName: grapevine-identity
            defaultMode: 288 # 0440
            items:
              - {key: ca.pem, path: msp/cacerts/ca.pem}
              - {key: cert.pem, path: msp/signcerts/cert.pem}
              - {key: key.pem, path: msp/keystore/key.pem}
              - {key: config.yaml, path: msp/config.yaml}
              - {key: ca.crt, path: tls/ca.crt}
              - {key: server.crt, path: tls/server.crt}
              - {key: server.key, path: tls/server.key}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 20Gi}
