OrdererOrgs:
  - {Name: Orderer, Domain: ordering.test, EnableNodeOUs: true, Specs: [{Hostname: orderer, SANS: [10.244.0.1]}]}
PeerOrgs:
  - Name: Org1
    Domain: org1.test
    EnableNodeOUs: true
    Users: {Count: 1}
    Specs:
      - {Hostname: peer0, SANS: [org1-0.default.svc, org1.default.svc]}
      - {Hostname: peer1, SANS: [org1-1.default.svc, org1.default.svc]}
      - {Hostname: peer2, SANS: [org1-2.default.svc, org1.default.svc]}
      - {Hostname: peer3, SANS: [org1-3.default.svc, org1.default.svc]}
  - {Name: Org2, Domain: org2.test, EnableNodeOUs: true, Users: {Count: 1}, Specs: [{Hostname: peer0, SANS: [10.244.0.1]}]}
