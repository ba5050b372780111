package dev.grapevine.cli.node.init;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.grapevine.cli.console.Json;
import dev.grapevine.crypto.release.FabricRelease;
import dev.grapevine.proto.MspId;
import java.util.List;
import java.util.stream.Collectors;

/** The {@code core.yaml} of a new peer. */
record CoreYamlText(
        String name,
        MspId organisation,
        Addresses addresses,
        List<String> bootstrap,
        OrdererAccess orderers,
        String zone) {
    /** The TLS authorities of ordering nodes that are dialled at another address than their channel names. */
    static final String ORDERER_ROOTS = "tls/orderer-ca.crt";

    private static final String FILE = """
            # Paths are relative to this file, and CORE_… variables override it. docs/reference/configuration.md has every key.
            peer:
              id: %s
              address: %s # where other peers and applications reach this peer
              listenAddress: %s
              chaincodeListenAddress: %s # for chaincode that this peer launches; port 0 takes a free port
              localMspId: %s
              mspConfigPath: msp
              fileSystemPath: data # ledgers and chaincode packages
              tls:
                enabled: true
                clientAuthRequired: %s # true: mutual TLS, with clients and with orderers
                cert: {file: tls/server.crt}
                key: {file: tls/server.key}
                rootcert: {file: tls/ca.crt} # other organisations' TLS CAs come from the channels
                clientRootCAs: {files: [tls/ca.crt]}
              gossip:
                bootstrap: [%s] # peers of this organisation
                externalEndpoint: %2$s # without it, other organisations do not learn of this peer
                %s
                state: {enabled: true} # fetch missing blocks from other peers
              deliveryclient:
                # blockGossipEnabled: true # set this if Go peers of this organisation are static followers, and none of them pulls for itself
            %sledger:
              fabricRelease: %s # change this if the channels' Go peers run another release of Fabric
            operations:
              listenAddress: %s # the status page, /readyz and /metrics
            metrics:
              provider: prometheus
            """;

    String text() {
        return FILE.formatted(
                quoted(name),
                quoted(addresses.announced()),
                quoted(addresses.listening()),
                quoted(addresses.chaincode()),
                quoted(organisation),
                orderers.needsMutualTls(),
                bootstrap.stream().map(CoreYamlText::quoted).collect(Collectors.joining(", ")),
                supply(),
                overrides(),
                FabricRelease.NEWEST,
                quoted(addresses.operations()));
    }

    /** A zone saves nothing if each of its peers pulls, so they elect. */
    private String supply() {
        if (zone.isEmpty()) {
            return "orgLeader: " + (!orderers.reached().isEmpty() || bootstrap.isEmpty())
                    + " # whether this peer fetches blocks from the ordering service itself";
        }
        return String.join(
                "\n    ",
                "zone: " + quoted(zone) + " # the peers of one site have the same name here",
                "useLeaderElection: true # one peer of the zone fetches blocks from the ordering service",
                "orgLeader: false");
    }

    private String overrides() {
        String entries = orderers.overrides().stream()
                .map(route -> "      - {from: %s, to: %s, caCertsFile: %s}\n"
                        .formatted(quoted(route.orderer()), quoted(route.address()), ORDERER_ROOTS))
                .collect(Collectors.joining());
        return entries.isEmpty()
                ? ""
                : "    addressOverrides: # the channels name, or once named, addresses or TLS CAs that do not work from here\n"
                        + entries;
    }

    /** Values come from the network, so they must not be able to end their string. JSON's strings are YAML's too. */
    private static String quoted(Object value) {
        return Json.line(TextNode.valueOf(value.toString()));
    }
}
