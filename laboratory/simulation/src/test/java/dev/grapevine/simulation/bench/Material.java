package dev.grapevine.simulation.bench;

import dev.grapevine.crypto.NetworkTrust;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.generate.BlockSigner;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import org.hyperledger.fabric.protos.common.Block;

/** The keys and certificates of one organisation of peers and one that orders, and the genesis block of their channel. */
record Material(NetworkDescription network, Block genesis) {
    static final ChannelId CHANNEL = new ChannelId("measured");
    static final SignatureProvider PROVIDER = SignatureProvider.fastest();

    static Material generate(Path folder, int peers) throws IOException {
        NetworkDescription network =
                NetworkDescription.local(folder, 1, peers).withOrderers(new Endpoint("localhost", 1));
        network.generate();
        return new Material(network, GenesisBlock.of(network.profile(CHANNEL)));
    }

    /** A chain that begins with the genesis block. */
    BlockMaker blocks() {
        return new BlockMaker(CHANNEL, new BlockSigner(network.orderer().identity()), genesis);
    }

    MemberFiles peer(int number) {
        return network.peer(1, number);
    }

    /** The trust of a peer that has joined the channel. */
    NetworkTrust trust() {
        NetworkTrust trust = new NetworkTrust(Msp.ofDirectory(peer(0).msp(), peer(0).mspId(), MspVersion.V3_0, PROVIDER)
                .value());
        trust.apply(CHANNEL, ChannelConfig.ofBlock(genesis, PROVIDER).value(), 0);
        return trust;
    }
}
