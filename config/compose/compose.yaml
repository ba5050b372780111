# Two organisations with a peer each, and the development ordering service. docs/operate/deployment.md has the commands.
# For trying things out: all containers see the keys of everybody.
name: grapevine

x-grapevine: &grapevine
  image: grapevine:0.1.0-SNAPSHOT
  read_only: true
  tmpfs: ["/tmp:exec"] # native libraries are unpacked there
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-peer: &peer
  <<: *grapevine
  restart: on-failure
  configs: [{source: core, target: /etc/grapevine/core.yaml}]
  healthcheck: # the image has no shell and no curl
    test: [CMD, /opt/grapevine/runtime/bin/java, -XX:TieredStopAtLevel=1, -jar, /opt/grapevine/grapevine.jar, channel, list]
    interval: 15s
    timeout: 10s
    start_period: 1m

# These run only when they are named: docker compose run --rm NAME
x-setup: &setup
  <<: *grapevine
  profiles: [setup]
  volumes: ["material:/var/lib/grapevine"]

services:
  certificates:
    <<: *setup
    configs: [{source: crypto, target: /etc/grapevine/crypto-config.yaml}]
    command: [crypto, generate, --config=/etc/grapevine/crypto-config.yaml, --output=.]

  genesis:
    <<: *setup
    command:
      - channel
      - genesis
      - --channel=lab
      - --org=Org1MSP=peerOrganizations/org1.example.com/msp,anchor=peer0.org1.example.com:7051
      - --org=Org2MSP=peerOrganizations/org2.example.com/msp,anchor=peer0.org2.example.com:7051
      - --orderer-org=OrdererMSP=ordererOrganizations/example.com/msp,endpoint=orderer.example.com:7050

  orderer.example.com:
    <<: *grapevine
    restart: on-failure
    volumes: ["material:/material:ro", "orderer:/var/lib/grapevine"]
    command:
      - orderer
      - start
      - --listen=0.0.0.0:7050
      - --genesis=/material/lab.block
      - --msp-id=OrdererMSP
      - --msp-dir=/material/ordererOrganizations/example.com/orderers/orderer.example.com/msp
      - --tls-cert=/material/ordererOrganizations/example.com/orderers/orderer.example.com/tls/server.crt
      - --tls-key=/material/ordererOrganizations/example.com/orderers/orderer.example.com/tls/server.key

  peer0.org1.example.com:
    <<: *peer
    ports: ["127.0.0.1:7051:7051", "127.0.0.1:9443:9443"]
    volumes: ["material:/material:ro", "org1:/var/lib/grapevine"]
    environment:
      CORE_PEER_ADDRESS: peer0.org1.example.com:7051
      CORE_PEER_GOSSIP_EXTERNALENDPOINT: peer0.org1.example.com:7051
      CORE_PEER_LOCALMSPID: Org1MSP
      CORE_PEER_MSPCONFIGPATH: /material/peerOrganizations/org1.example.com/peers/peer0.org1.example.com/msp
      CORE_PEER_TLS_CERT_FILE: /material/peerOrganizations/org1.example.com/peers/peer0.org1.example.com/tls/server.crt
      CORE_PEER_TLS_KEY_FILE: /material/peerOrganizations/org1.example.com/peers/peer0.org1.example.com/tls/server.key
      CORE_PEER_TLS_ROOTCERT_FILE: /material/peerOrganizations/org1.example.com/peers/peer0.org1.example.com/tls/ca.crt

  peer0.org2.example.com:
    <<: *peer
    ports: ["127.0.0.1:8051:7051", "127.0.0.1:9444:9443"]
    volumes: ["material:/material:ro", "org2:/var/lib/grapevine"]
    environment:
      CORE_PEER_ADDRESS: peer0.org2.example.com:7051
      CORE_PEER_GOSSIP_EXTERNALENDPOINT: peer0.org2.example.com:7051
      CORE_PEER_LOCALMSPID: Org2MSP
      CORE_PEER_MSPCONFIGPATH: /material/peerOrganizations/org2.example.com/peers/peer0.org2.example.com/msp
      CORE_PEER_TLS_CERT_FILE: /material/peerOrganizations/org2.example.com/peers/peer0.org2.example.com/tls/server.crt
      CORE_PEER_TLS_KEY_FILE: /material/peerOrganizations/org2.example.com/peers/peer0.org2.example.com/tls/server.key
      CORE_PEER_TLS_ROOTCERT_FILE: /material/peerOrganizations/org2.example.com/peers/peer0.org2.example.com/tls/ca.crt

  # The administrators' shells: they join the channel, or run the command that follows their name.
  admin1:
    <<: *setup
    command: [channel, join, --block=lab.block]
    environment:
      CORE_PEER_ADDRESS: peer0.org1.example.com:7051
      CORE_PEER_LOCALMSPID: Org1MSP
      GRAPEVINE_IDENTITY: peerOrganizations/org1.example.com/users/Admin@org1.example.com

  admin2:
    <<: *setup
    command: [channel, join, --block=lab.block]
    environment:
      CORE_PEER_ADDRESS: peer0.org2.example.com:7051
      CORE_PEER_LOCALMSPID: Org2MSP
      GRAPEVINE_IDENTITY: peerOrganizations/org2.example.com/users/Admin@org2.example.com

configs:
  core: {file: core.yaml}
  crypto: {file: crypto-config.yaml}

volumes:
  material:
  orderer:
  org1:
  org2:
