# The channel lab begins without Org1, and trade with it.
Organizations:
  - &ordering
    Name: OrdererMSP
    ID: OrdererMSP
    MSPDir: ordererOrganizations/ordering.test/msp
    OrdererEndpoints: ["10.244.0.1:7060"]
    Policies:
      Readers: {Type: Signature, Rule: "OR('OrdererMSP.member')"}
      Writers: {Type: Signature, Rule: "OR('OrdererMSP.member')"}
      Admins: {Type: Signature, Rule: "OR('OrdererMSP.admin')"}
  - &org1
    Name: Org1MSP
    ID: Org1MSP
    MSPDir: peerOrganizations/org1.test/msp
    Policies:
      Readers: {Type: Signature, Rule: "OR('Org1MSP.member')"}
      Writers: {Type: Signature, Rule: "OR('Org1MSP.admin', 'Org1MSP.client')"}
      Admins: {Type: Signature, Rule: "OR('Org1MSP.admin')"}
      Endorsement: {Type: Signature, Rule: "OR('Org1MSP.peer')"}
  - &org2
    Name: Org2MSP
    ID: Org2MSP
    MSPDir: peerOrganizations/org2.test/msp
    AnchorPeers: [{Host: 10.244.0.1, Port: 8051}]
    Policies:
      Readers: {Type: Signature, Rule: "OR('Org2MSP.member')"}
      Writers: {Type: Signature, Rule: "OR('Org2MSP.admin', 'Org2MSP.client')"}
      Admins: {Type: Signature, Rule: "OR('Org2MSP.admin')"}
      Endorsement: {Type: Signature, Rule: "OR('Org2MSP.peer')"}

Profiles:
  lab: &lab
    Capabilities: {V2_0: true}
    Policies: &policies
      Readers: {Type: ImplicitMeta, Rule: ANY Readers}
      Writers: {Type: ImplicitMeta, Rule: ANY Writers}
      Admins: {Type: ImplicitMeta, Rule: MAJORITY Admins}
    Orderer:
      OrdererType: etcdraft
      BatchTimeout: 500ms
      Capabilities: {V2_0: true}
      Organizations: [*ordering]
      EtcdRaft:
        Consenters:
          - Host: 10.244.0.1
            Port: 7050
            ClientTLSCert: &certificate ordererOrganizations/ordering.test/orderers/orderer.ordering.test/tls/server.crt
            ServerTLSCert: *certificate
      Policies:
        <<: *policies
        BlockValidation: {Type: ImplicitMeta, Rule: ANY Writers}
    Application: &application
      Capabilities: {V2_5: true}
      Organizations: [*org2]
      Policies:
        <<: *policies
        Endorsement: {Type: ImplicitMeta, Rule: MAJORITY Endorsement}
        LifecycleEndorsement: {Type: ImplicitMeta, Rule: MAJORITY Endorsement}
  trade:
    <<: *lab
    Application:
      <<: *application
      Organizations: [*org1, *org2]
