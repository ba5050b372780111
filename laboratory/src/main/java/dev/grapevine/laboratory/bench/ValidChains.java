package dev.grapevine.laboratory.bench;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.cli.CommandFailure;
import dev.grapevine.cli.Input;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.SigningIdentity;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.generate.BlockSigner;
import dev.grapevine.crypto.generate.CertificateAuthority;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.crypto.msp.X509SigningIdentity;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.DefinedChaincode;
import dev.grapevine.orderer.DevelopmentOrderer;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;

/**
 * Channels of two organisations whose blocks hold nothing but valid transactions, with all keys, in a folder. Block 0 is the genesis
 * block and block 1 defines the chaincode. Each later transaction reads a key that does not exist, and writes keys of its own.
 */
public record ValidChains(Path folder, NetworkDescription network) {
    public static final ChannelId FIRST = new ChannelId("measured");
    private static final String CHAINCODE = "assets";
    private static final SignatureProvider PROVIDER = SignatureProvider.fastest();

    /**
     * The blocks of a channel after the first two.
     *
     * @param transactions in each block
     * @param writes keys that each transaction writes, with random values of {@code valueBytes}
     * @param clients the number of identities that submit the transactions, in turns
     */
    record Load(long blocks, int transactions, int writes, int valueBytes, int clients) {
        static final Load NONE = new Load(0, 0, 0, 0);

        Load(long blocks, int transactions, int writes, int valueBytes) {
            this(blocks, transactions, writes, valueBytes, 1);
        }
    }

    public ValidChains(Path folder) {
        this(folder, NetworkDescription.local(folder, 2, 1));
    }

    boolean exist() {
        return Files.exists(genesis(FIRST));
    }

    List<ChannelId> channels() {
        return IntStream.iterate(0, number -> number + 1)
                .mapToObj(ValidChains::channel)
                .takeWhile(channel -> Files.exists(genesis(channel)))
                .toList();
    }

    private static ChannelId channel(int number) {
        return number == 0 ? FIRST : new ChannelId(FIRST.name() + number);
    }

    /**
     * Makes keys and chains; the first channel comes last, so that {@link #exist} is not true of half the work.
     *
     * @param port where the ordering node will listen
     */
    void make(int port, int channels, Load load) {
        try {
            network.generate();
            NetworkDescription ordered = network.withOrderers(new Endpoint("localhost", port));
            List<SigningIdentity> clients = clients(load.clients());
            for (int number = channels - 1; number >= 0; number--) {
                ChannelId channel = channel(number);
                Block genesis = GenesisBlock.of(ordered.profile(channel));
                DevelopmentOrderer.store(ordererData(), channel, new Blocks(channel, genesis, load, clients));
                Files.write(genesis(channel), genesis.toByteArray());
            }
        } catch (IOException e) {
            throw new CommandFailure("cannot write below " + folder, e);
        }
    }

    /** Returns {@code User1} and further clients of its organisation, which exist only in memory. */
    private List<SigningIdentity> clients(int count) throws IOException {
        MemberFiles first = network.user(1, "User1");
        Msp msp = Msp.ofDirectory(first.msp(), first.mspId(), MspVersion.V3_0, PROVIDER)
                .value();
        CertificateAuthority ca = network.organisation(1).readAuthorities().authority();
        List<SigningIdentity> clients = new ArrayList<>(List.of(first.identity()));
        for (int number = 0; number < count - 1; number++) {
            String name = network.user(1, "Client" + number).name();
            clients.add(ca.issueIdentity(name, NodeRole.CLIENT)
                    .signingIdentity(msp, PROVIDER)
                    .value());
        }
        return clients;
    }

    /** The blocks one after the other, each made when it is asked for, on all processors. */
    private final class Blocks implements Iterator<Block> {
        private final BlockSigner signer = new BlockSigner(orderer());
        /** The chaincode as each client uses it. */
        private final List<DefinedChaincode> users;

        private final Load load;
        private Block last;
        private long next;

        Blocks(ChannelId channel, Block genesis, Load load, List<SigningIdentity> clients) {
            List<SigningIdentity> endorsers = endorsers();
            this.users = clients.stream()
                    .map(client -> new DefinedChaincode(channel, CHAINCODE, client, endorsers))
                    .toList();
            this.last = genesis;
            this.load = load;
        }

        @Override
        public boolean hasNext() {
            return next < 2 + load.blocks();
        }

        @Override
        public Block next() {
            if (next > 0) {
                List<ByteString> entries = next == 1
                        ? List.of(users.get(0).definition().toByteString())
                        : IntStream.range(0, load.transactions())
                                .parallel()
                                .mapToObj(number -> transaction(next * load.transactions() + number))
                                .toList();
                last = signer.make(next, BlockHash.ofHeader(last.getHeader()), entries, 0);
            }
            next++;
            return last;
        }

        private ByteString transaction(long number) {
            DefinedChaincode chaincode = users.get((int) (number % users.size()));
            return ValidChains.transaction(chaincode, load.writes(), load.valueBytes())
                    .toByteString();
        }
    }

    /** Returns the chaincode as a client uses it. */
    public DefinedChaincode chaincode(ChannelId channel, SigningIdentity client) {
        return new DefinedChaincode(channel, CHAINCODE, client, endorsers());
    }

    private List<SigningIdentity> endorsers() {
        return List.of(identity(1), identity(2));
    }

    /** Returns a valid transaction that reads a key that does not exist, and writes random values to new keys. */
    public static Envelope transaction(DefinedChaincode chaincode, int writes, int valueBytes) {
        ChaincodeChanges changes = chaincode.changes().read(newKey(), null);
        for (int write = 0; write < writes; write++) {
            changes.write(newKey(), newValue(valueBytes));
        }
        return chaincode.transaction(changes);
    }

    static String newKey() {
        return "asset-" + Long.toHexString(ThreadLocalRandom.current().nextLong());
    }

    static ByteString newValue(int bytes) {
        byte[] value = new byte[bytes];
        ThreadLocalRandom.current().nextBytes(value);
        return UnsafeByteOperations.unsafeWrap(value);
    }

    public Path genesis(ChannelId channel) {
        return folder.resolve(channel.equals(FIRST) ? "genesis.block" : channel.name() + ".block");
    }

    /** Where the ordering node keeps the chain. */
    Path ordererData() {
        return folder.resolve("orderer");
    }

    X509SigningIdentity orderer() {
        return network.orderer().identity();
    }

    public X509SigningIdentity user(String name) {
        return network.user(1, name).identity();
    }

    /** The first peer of an organisation. */
    X509SigningIdentity identity(int organisation) {
        return network.peer(organisation, 0).identity();
    }

    /** Where its ordering node has to listen: peers learn that from the genesis block. */
    public Endpoint endpoint() {
        Block genesis = Input.block(genesis(FIRST));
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
