package dev.grapevine.interop.coexistence;

import dev.grapevine.gossipservice.FileLedger;
import dev.grapevine.gossipservice.GossipService;
import dev.grapevine.gossipservice.GossipServiceBuilder;
import dev.grapevine.node.NodeOperations;
import dev.grapevine.node.config.OperationsSettings;
import dev.grapevine.node.metrics.PrometheusMeters;
import dev.grapevine.node.operations.LogSpec;
import dev.grapevine.node.operations.OperationsEndpoint;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.hyperledger.fabric.protos.common.Block;

/** An application with the gossip service's defaults. It reads its place in the network, and whether it pushes to Go peers, from a peer's variables. */
public final class LibraryMember {
    private LibraryMember() {}

    /** The arguments are the identity's directory, the genesis block and the ledger's directory. */
    public static void main(String[] arguments) throws IOException {
        PrometheusMeters meters = new PrometheusMeters();
        GossipServiceBuilder builder = GossipService.of(
                        Path.of(arguments[0]),
                        new MspId(System.getenv("CORE_PEER_LOCALMSPID")),
                        System.getenv("CORE_PEER_ADDRESS"))
                .bootstrap(System.getenv("CORE_PEER_GOSSIP_BOOTSTRAP"))
                .meters(meters);
        for (String key : List.of(
                "peer.deliveryclient.blockGossipEnabled",
                "peer.deliveryclient.detectStaticFollowers",
                "peer.gossip.zone")) {
            String value = System.getenv("CORE_" + key.replace('.', '_').toUpperCase(Locale.ROOT));
            if (value != null) {
                builder = builder.with(key, value);
            }
        }
        GossipService service = builder.start().join();
        Runtime.getRuntime().addShutdownHook(new Thread(service::close));
        Block genesis = Block.parseFrom(Files.readAllBytes(Path.of(arguments[1])));
        System.out.println("Following "
                + service.join(genesis, FileLedger.open(Path.of(arguments[2])))
                        .join()
                        .value());
        OperationsSettings settings = OperationsSettings.at(System.getenv("CORE_OPERATIONS_LISTENADDRESS"));
        try (OperationsEndpoint unused = NodeOperations.start(settings, service, "test", meters, LogSpec.UNMANAGED)
                .orElseThrow()) {
            service.ended().join();
        }
    }
}
