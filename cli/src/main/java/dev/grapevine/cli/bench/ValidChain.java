package dev.grapevine.cli.bench;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.CommandFailure;
import dev.grapevine.cli.Input;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.generate.BlockSigner;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.generate.NetworkMaterial;
import dev.grapevine.crypto.msp.X509SigningIdentity;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.DefinedChaincode;
import dev.grapevine.orderer.DevelopmentOrderer;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.Block;

/**
 * A channel of two organisations whose blocks hold nothing but valid transactions, with all keys, in a folder: block 0 is the genesis
 * block, block 1 defines the chaincode, and each that follows has {@value #BLOCK_TRANSACTIONS} transactions. Each of these transactions reads a key
 * that does not exist, and writes some keys of its own with random values of {@value #VALUE_BYTES} bytes.
 */
record ValidChain(Path folder, NetworkMaterial material) {
    static final ChannelId CHANNEL = new ChannelId("measured");
    static final int BLOCK_TRANSACTIONS = 400;
    private static final int VALUE_BYTES = 200;
    private static final SignatureProvider PROVIDER = SignatureProvider.fastest();

    ValidChain(Path folder) {
        this(folder, new NetworkMaterial(folder));
    }

    /** Whether the chain has been made already. */
    boolean exists() {
        return Files.exists(genesis());
    }

    /**
     * Makes the chain.
     *
     * @param port where its ordering node will listen
     * @param transactions how many there will be at least
     * @param writes keys that each transaction writes
     */
    void make(int port, long transactions, int writes) {
        try {
            Block genesis = GenesisBlock.of(material.generate(CHANNEL, 2, 1, "localhost:" + port));
            DevelopmentOrderer.store(ordererData(), CHANNEL, new Blocks(genesis, transactions, writes));
            Files.write(genesis(), genesis.toByteArray());
        } catch (IOException e) {
            throw new CommandFailure("cannot write below " + folder, e);
        }
    }

    /** The blocks one after the other, each made when it is asked for, on all processors. */
    private final class Blocks implements Iterator<Block> {
        private final BlockSigner signer = new BlockSigner(orderer());
        private final DefinedChaincode chaincode =
                new DefinedChaincode(CHANNEL, "assets", user("User1"), List.of(identity(1), identity(2)));
        private final int writes;
        private final long height;
        private Block last;
        private long next;

        Blocks(Block genesis, long transactions, int writes) {
            this.last = genesis;
            this.writes = writes;
            this.height = 2 + (transactions + BLOCK_TRANSACTIONS - 1) / BLOCK_TRANSACTIONS;
        }

        @Override
        public boolean hasNext() {
            return next < height;
        }

        @Override
        public Block next() {
            if (next > 0) {
                List<ByteString> entries = next == 1
                        ? List.of(chaincode.definition().toByteString())
                        : IntStream.range(0, BLOCK_TRANSACTIONS)
                                .parallel()
                                .mapToObj(number -> transaction())
                                .toList();
                last = signer.make(next, BlockHash.ofHeader(last.getHeader()), entries, 0);
            }
            next++;
            return last;
        }

        private ByteString transaction() {
            ChaincodeChanges changes = chaincode.changes().read(newKey(), null);
            for (int write = 0; write < writes; write++) {
                byte[] value = new byte[VALUE_BYTES];
                ThreadLocalRandom.current().nextBytes(value);
                changes.write(newKey(), ByteString.copyFrom(value));
            }
            return chaincode.transaction(changes).toByteString();
        }

        private static String newKey() {
            return "asset-" + Long.toHexString(ThreadLocalRandom.current().nextLong());
        }
    }

    Path genesis() {
        return folder.resolve("genesis.block");
    }

    /** Where the ordering node keeps the chain. */
    Path ordererData() {
        return folder.resolve("orderer");
    }

    X509SigningIdentity orderer() {
        return NetworkMaterial.identity(material.orderer(), NetworkMaterial.ORDERERS, PROVIDER);
    }

    X509SigningIdentity user(String name) {
        return NetworkMaterial.identity(material.user(name), NetworkMaterial.mspId(1), PROVIDER);
    }

    private X509SigningIdentity identity(int organisation) {
        return NetworkMaterial.identity(material.peer(organisation, 0), NetworkMaterial.mspId(organisation), PROVIDER);
    }

    /** Where its ordering node has to listen: peers learn that from the genesis block. */
    Endpoint endpoint() {
        Block genesis = Input.block(genesis());
        return ChannelConfig.ofBlock(genesis, PROVIDER)
                .value()
                .orderer()
                .orElseThrow()
                .organisations()
                .values()
                .stream()
                .flatMap(organisation -> organisation.endpoints().stream())
                .map(address -> Endpoint.parse(address).value())
                .findFirst()
                .orElseThrow();
    }
}
