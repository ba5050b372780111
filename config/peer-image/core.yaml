# The default configuration of Grapevine's peer image. CORE_… variables override it: CORE_PEER_TLS_ENABLED sets peer.tls.enabled.
# Relative paths start at this directory. Grapevine's docs/reference/configuration.md explains every key.
#
# The values are those that the image of Fabric v3.1 uses, so that a deployment behaves the same with either image. The file also has
# the keys that Grapevine ignores, because deployments copy it to volumes, where a Go peer may read it after a rollback.

peer:
  id: jdoe
  networkId: dev
  listenAddress: 0.0.0.0:7051
  # The host 0.0.0.0 is replaced by the container's address.
  address: 0.0.0.0:7051
  addressAutoDetect: false
  fileSystemPath: /var/hyperledger/production
  maxRecvMsgSize: 104857600
  maxSendMsgSize: 104857600

  # The peer's identity.
  localMspId: SampleOrg
  localMspType: bccsp
  mspConfigPath: msp
  BCCSP:
    Default: SW
    SW:
      Hash: SHA2
      Security: 256
      FileKeyStore:
        KeyStore:
    PKCS11:
      Library:
      Label:
      Pin:
      Hash:
      Security:

  tls:
    enabled: false
    cert:
      file: tls/server.crt
    key:
      file: tls/server.key
    rootcert:
      file: tls/ca.crt
    clientAuthRequired: false
    clientRootCAs:
      files:
        - tls/ca.crt
    # Without these two files, the peer dials with its server certificate.
    clientCert:
      file:
    clientKey:
      file:

  keepalive:
    interval: 7200s
    timeout: 20s
    minInterval: 60s
    client:
      interval: 60s
      timeout: 20s
    deliveryClient:
      interval: 60s
      timeout: 20s

  # Services for clients.
  authentication:
    timewindow: 15m
  gateway:
    enabled: true
    endorsementTimeout: 30s
    broadcastTimeout: 30s
    dialTimeout: 2m
  discovery:
    enabled: true
    orgMembersAllowedAccess: false
    authCacheEnabled: true
    authCacheMaxSize: 1000
    authCachePurgeRetentionRatio: 0.75
  limits:
    concurrency:
      endorserService: 2500
      deliverService: 2500
      gatewayService: 500

  # Blocks from the ordering service.
  deliveryclient:
    # Set this to true if only some peers of the organisation are leaders. Fabric v2.5's image has true.
    blockGossipEnabled: false
    policy: cluster
    connTimeout: 3s
    minimalReconnectInterval: 100ms
    reConnectBackoffThreshold: 3600s
    reconnectTotalTimeThreshold: 3600s
    blockCensorshipTimeoutKey: 30s
    addressOverrides:

  gossip:
    bootstrap: 127.0.0.1:7051
    endpoint:
    # Other organisations see this peer only if it has an external endpoint.
    externalEndpoint:

    # Every peer pulls its own blocks from the ordering service.
    orgLeader: true
    useLeaderElection: false
    election:
      startupGracePeriod: 15s
      membershipSampleInterval: 1s
      leaderAliveThreshold: 10s
      leaderElectionDuration: 5s

    # Connections.
    dialTimeout: 3s
    connTimeout: 2s
    recvBuffSize: 20
    sendBuffSize: 200
    maxConnectionAttempts: 120

    # Membership.
    aliveTimeInterval: 5s
    aliveExpirationTimeout: 25s
    reconnectInterval: 25s
    msgExpirationFactor: 20
    publishCertPeriod: 10s
    membershipTrackerInterval: 5s

    # Pushes and pulls.
    maxBlockCountToStore: 10
    skipBlockVerification: false
    maxPropagationBurstLatency: 10ms
    maxPropagationBurstSize: 10
    propagateIterations: 1
    propagatePeerNum: 3
    pullInterval: 4s
    pullPeerNum: 3
    digestWaitTime: 1s
    requestWaitTime: 1500ms
    responseWaitTime: 2s

    # Ledger heights and state transfer.
    publishStateInfoInterval: 4s
    requestStateInfoInterval: 4s
    state:
      enabled: false
      checkInterval: 10s
      responseTimeout: 3s
      batchSize: 10
      blockBufferSize: 20
      maxRetries: 3

    pvtData:
      pushAckTimeout: 3s
      implicitCollectionDisseminationPolicy:
        requiredPeerCount: 0
        maxPeerCount: 1
      transientstoreMaxBlockRetention: 20000
      pullRetryThreshold: 60s
      btlPullMargin: 10
      skipPullingInvalidTransactionsDuringCommit: false
      reconciliationEnabled: true
      reconcileBatchSize: 10
      reconcileSleepInterval: 1m

  # Grapevine has Fabric's built-in handlers, and loads no plugins.
  handlers:
    authFilters:
      - name: DefaultAuth
      - name: ExpirationCheck
      - name: TimeWindowCheck
    decorators:
      - name: DefaultDecorator
    endorsers:
      escc:
        name: DefaultEndorsement
    validators:
      vscc:
        name: DefaultValidation

  # Only Go programs read these keys.
  client:
    connTimeout: 3s
  profile:
    enabled: false
    listenAddress: 0.0.0.0:6060

chaincode:
  mode: net
  installTimeout: 300s
  startuptimeout: 300s
  executetimeout: 30s
  keepalive: 0

  # The builders are asked in order. Grapevine does the work of ccaas_builder itself.
  externalBuilders:
    - name: ccaas_builder
      path: /opt/hyperledger/ccaas_builder
      propagateEnvironment:
        - CHAINCODE_AS_A_SERVICE_BUILDER_CONFIG

  # Docker builds and runs the packages that no builder accepts, with these images.
  builder: $(DOCKER_NS)/fabric-ccenv:$(TWO_DIGIT_VERSION)
  pull: false
  golang:
    runtime: $(DOCKER_NS)/fabric-baseos:$(TWO_DIGIT_VERSION)
    dynamicLink: false
  java:
    runtime: $(DOCKER_NS)/fabric-javaenv:2.5
  node:
    runtime: $(DOCKER_NS)/fabric-nodeenv:2.5
  logging:
    level: info
    shim: warning
    format: "%{color}%{time:2006-01-02 15:04:05.000 MST} [%{module}] %{shortfunc} -> %{level:.4s} %{id:03x}%{color:reset} %{message}"

  # Only a Go peer reads these keys.
  system:
    _lifecycle: enable
    cscc: enable
    lscc: enable
    qscc: enable
  runtimeParams:
    useWriteBatch: true
    maxSizeWriteBatch: 1000
    useGetMultipleKeys: true
    maxSizeGetMultipleKeys: 1000

vm:
  # The peer first calls the engine when a package needs it. An empty value switches Docker off.
  endpoint: unix:///var/run/docker.sock
  docker:
    attachStdout: false
    tls:
      enabled: false
      ca:
        file: docker/ca.crt
      cert:
        file: docker/tls.crt
      key:
        file: docker/tls.key
    hostConfig:
      NetworkMode: host
      Memory: 2147483648
      LogConfig:
        Type: json-file
        Config:
          max-size: "50m"
          max-file: "5"

ledger:
  snapshots:
    rootDir: /var/hyperledger/production/snapshots
  state:
    # With CouchDB, Grapevine answers rich queries itself and calls no server.
    stateDatabase: goleveldb
    totalQueryLimit: 100000
    couchDBConfig:
      internalQueryLimit: 1000
      cacheSize: 64
      couchDBAddress: 127.0.0.1:5984
      username:
      password:
      requestTimeout: 35s
      maxRetries: 3
      maxRetriesOnStartup: 10
      maxBatchUpdateSize: 1000
      createGlobalChangesDB: false
  history:
    enableHistoryDatabase: true
  pvtdataStore:
    # Fabric's image has true, which puts the names of private keys into the log.
    purgedKeyAuditLogging: false
    deprioritizedDataReconcilerInterval: 60m
    purgeInterval: 100
    collElgProcMaxDbBatchSize: 5000
    collElgProcDbBatchesInterval: 1000

operations:
  listenAddress: 127.0.0.1:9443
  tls:
    enabled: false
    cert:
      file:
    key:
      file:
    clientAuthRequired: false
    clientRootCAs:
      files: []

metrics:
  provider: disabled
  statsd:
    network: udp
    address: 127.0.0.1:8125
    writeInterval: 10s
    prefix:
