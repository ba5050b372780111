package dev.grapevine.cli.reads;

import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.devnet.runner.PeerSpec;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** All seeds share the keys of three organisations, the chaincode, and the threads of the clients. */
final class Testbed implements AutoCloseable {
    static final ChannelId CHANNEL = new ChannelId("lab");

    final NetworkDescription network;
    final SigningIdentity admin;
    final SigningIdentity orderer;

    /** A peer of Org2, whose endorsement makes a majority with that of Org1. */
    final SigningIdentity secondEndorser;

    final RelayChaincode chaincode = new RelayChaincode();
    final ExecutorService clients = Executors.newCachedThreadPool();

    Testbed(Path directory) throws IOException {
        // No peer dials the orderer, because the test signs the blocks and decides when a peer gets them.
        network = NetworkDescription.local(directory, 3, 2).withOrderers(freeEndpoint());
        network.generate();
        admin = fast(network.user(1, "Admin"));
        orderer = fast(network.orderer());
        secondEndorser = fast(network.peer(2, 0));
    }

    static Endpoint freeEndpoint() throws IOException {
        return new Endpoint(PeerSpec.LOOPBACK, Ports.free());
    }

    private static SigningIdentity fast(MemberFiles member) {
        return member.readIdentity(SignatureProvider.fastest()).value();
    }

    @Override
    public void close() {
        clients.shutdownNow();
        chaincode.close();
    }
}
