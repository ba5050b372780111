package dev.grapevine.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.node.TestOrganisation;
import dev.grapevine.peer.config.CoreYaml;
import dev.grapevine.peer.config.PeerConfiguration;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What most peers are started with: a {@code core.yaml} with all that Fabric's samples have, empty values and files that are nowhere included, and what a
 * container needs in variables over it.
 */
class SampleConfigurationTest {
    private static final String SAMPLE = """
        peer:
          id: somebody
          networkId: dev
          listenAddress: 0.0.0.0:7051
          address: 0.0.0.0:7051
          addressAutoDetect: false
          gomaxprocs: -1
          gateway: {enabled: true, endorsementTimeout: 30s, broadcastTimeout: 30s, dialTimeout: 2m}
          keepalive:
            interval: 7200s
            minInterval: 60s
            client: {interval: 60s, timeout: 20s}
            deliveryClient: {interval: 60s, timeout: 20s}
          gossip:
            bootstrap: 127.0.0.1:7051
            useLeaderElection: false
            orgLeader: true
            endpoint:
            externalEndpoint:
            stateInfoRetentionInterval:
            reconnectInterval: 25s
            pvtData:
              reconciliationEnabled: true
              implicitCollectionDisseminationPolicy: {requiredPeerCount: 0, maxPeerCount: 1}
            state: {enabled: false, checkInterval: 10s}
          tls:
            enabled: false
            clientAuthRequired: false
            cert: {file: tls/server.crt}
            key: {file: tls/server.key}
            rootcert: {file: tls/ca.crt}
            clientRootCAs:
              files:
                - tls/ca.crt
            clientKey:
              file:
            clientCert:
              file:
          authentication: {timewindow: 15m}
          fileSystemPath: /var/hyperledger/production
          BCCSP: {Default: SW, SW: {Hash: SHA2, Security: 256, FileKeyStore: {KeyStore: }}, PKCS11: {Pin: }}
          mspConfigPath: msp
          localMspId: SampleOrg
          client: {connTimeout: 3s}
          deliveryclient:
            blockGossipEnabled: true
            reconnectTotalTimeThreshold: 3600s
            addressOverrides:
          localMspType: bccsp
          handlers:
            authFilters:
              - name: DefaultAuth
              - name: ExpirationCheck
            endorsers: {escc: {name: DefaultEndorsement, library: }}
          validatorPoolSize:
          limits: {concurrency: {endorserService: 2500, deliverService: 2500, gatewayService: 500, qscc: 5000}}
          maxRecvMsgSize: 104857600
        vm:
          endpoint: unix:///var/run/docker.sock
          docker: {hostConfig: {NetworkMode: host, Dns: , Memory: 2147483648}}
        chaincode:
          id: {path: , name: }
          builder: $(DOCKER_NS)/fabric-ccenv:$(TWO_DIGIT_VERSION)
          externalBuilders:
            - name: ccaas_builder
              path: /opt/hyperledger/ccaas_builder
              propagateEnvironment: [CHAINCODE_AS_A_SERVICE_BUILDER_CONFIG]
          system: {_lifecycle: enable, cscc: enable}
          logging: {level: info, format: '%{color}%{time:2006-01-02 15:04:05.000 MST}%{color:reset} %{message}'}
        ledger:
          blockchain:
          state: {stateDatabase: goleveldb, couchDBConfig: {couchDBAddress: 127.0.0.1:5984, username: }}
          snapshots: {rootDir: /var/hyperledger/production/snapshots}
        operations:
          listenAddress: 127.0.0.1:9443
          tls: {enabled: false, cert: {file: }, clientAuthRequired: false, clientRootCAs: {files: []}}
        metrics:
          provider: disabled
          statsd: {network: udp, address: 127.0.0.1:8125, writeInterval: 10s, prefix: }
        """;

    @TempDir
    Path folder;

    @Test
    void isEnoughWithTheVariablesOfAContainer() throws Exception {
        TestOrganisation org = TestOrganisation.peers("Org1", 1, folder);
        Path files = org.folder(org.material().nodes().get(0));
        String variables = """
            CORE_PEER_TLS_ENABLED=true
            CORE_PEER_TLS_CERT_FILE=%1$s/tls/server.crt
            CORE_PEER_TLS_KEY_FILE=%1$s/tls/server.key
            CORE_PEER_TLS_ROOTCERT_FILE=%1$s/tls/ca.crt
            CORE_PEER_MSPCONFIGPATH=%1$s/msp
            CORE_PEER_LOCALMSPID=%2$s
            CORE_PEER_ADDRESS=peer0.org1.example:7051
            CORE_PEER_CHAINCODEADDRESS=peer0.org1.example:7052
            CORE_OPERATIONS_LISTENADDRESS=peer0.org1.example:9444
            CORE_METRICS_PROVIDER=prometheus
            CORE_VM_DOCKER_HOSTCONFIG_NETWORKMODE=fabric_test
            """.formatted(files, org.mspId().name());
        Map<String, String> environment = variables
                .lines()
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(line -> line[0], line -> line[1]));

        PeerConfiguration configuration =
                CoreYaml.read(Files.writeString(folder.resolve("core.yaml"), SAMPLE), environment);

        assertThat(configuration.unknownKeys()).isEmpty();
        PeerOptions options = PeerOptions.of(configuration);
        assertThat(options.nodeOptions().identity().mspId()).isEqualTo(org.mspId());
        assertThat(options.nodeOptions().tls())
                .hasValueSatisfying(tls -> assertThat(tls.clientAuthRequired()).isFalse());
    }
}
