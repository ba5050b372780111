package dev.grapevine.simulation.bench;

import dev.grapevine.crypto.NetworkTrust;
import dev.grapevine.crypto.SigningIdentity;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.generate.BlockSigner;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.generate.NetworkMaterial;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.nio.file.Path;
import org.hyperledger.fabric.protos.common.Block;

/** The keys and certificates of one organisation of peers and one that orders, and the genesis block of their channel. */
record Material(NetworkMaterial files, Block genesis) {
    static final ChannelId CHANNEL = new ChannelId("measured");
    static final MspId PEERS = NetworkMaterial.mspId(1);
    static final SignatureProvider PROVIDER = SignatureProvider.fastest();

    static Material generate(Path folder, int peers) throws IOException {
        NetworkMaterial files = new NetworkMaterial(folder);
        return new Material(files, GenesisBlock.of(files.generate(CHANNEL, 1, peers, "localhost:1")));
    }

    /** A chain that begins with the genesis block. */
    BlockMaker blocks() {
        SigningIdentity orderer = NetworkMaterial.identity(files.orderer(), NetworkMaterial.ORDERERS, PROVIDER);
        return new BlockMaker(CHANNEL, new BlockSigner(orderer), genesis);
    }

    /** The folder of a peer: {@code msp} and {@code tls} below it. */
    Path peer(int number) {
        return files.peer(1, number);
    }

    /** Identity of the first peer. */
    SigningIdentity member() {
        return NetworkMaterial.identity(peer(0), PEERS, PROVIDER);
    }

    /** The trust of a peer that has joined the channel. */
    NetworkTrust trust() {
        NetworkTrust trust = new NetworkTrust(Msp.ofDirectory(peer(0).resolve("msp"), PEERS, MspVersion.V3_0, PROVIDER)
                .value());
        trust.apply(CHANNEL, ChannelConfig.ofBlock(genesis, PROVIDER).value(), 0);
        return trust;
    }
}
