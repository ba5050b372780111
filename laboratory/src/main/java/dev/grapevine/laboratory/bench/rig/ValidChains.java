package dev.grapevine.laboratory.bench.rig;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.generate.CertificateAuthority;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.crypto.msp.X509SigningIdentity;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.sign.SigningIdentity;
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
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;

/**
 * Channels whose blocks hold nothing but valid transactions, with all keys, in a folder.
 */
public record ValidChains(Path folder, NetworkDescription network) {
    public static final ChannelId FIRST = new ChannelId("measured");
    private static final String CHAINCODE = "assets";
    private static final SignatureProvider PROVIDER = SignatureProvider.fastest();

    public ValidChains(Path folder) {
        this(folder, NetworkDescription.local(folder, 2, 1));
    }

    public boolean exist() {
        return Files.exists(genesis(FIRST));
    }

    public List<ChannelId> channels() {
        return IntStream.iterate(0, number -> number + 1)
                .mapToObj(ValidChains::channel)
                .takeWhile(channel -> Files.exists(genesis(channel)))
                .toList();
    }

    public static ChannelId channel(int number) {
        return number == 0 ? FIRST : new ChannelId(FIRST.name() + number);
    }

    /**
     * Makes keys and chains; the first channel comes last, so that {@link #exist} is not true of half the work.
     *
     * @param port where the ordering node will listen
     */
    public void make(int port, int channels, ChainLoad load) {
        try {
            network.generate();
            NetworkDescription ordered = network.withOrderers(new Endpoint("localhost", port));
            List<SigningIdentity> clients = clients(load.clients());
            for (int number = channels - 1; number >= 0; number--) {
                ChannelId channel = channel(number);
                Block genesis = GenesisBlock.of(ordered.profile(channel));
                DevelopmentOrderer.store(
                        ordererData(),
                        channel,
                        blocks(new ChainGenerator(this, channel, load, clients), genesis, load));
                Files.write(genesis(channel), genesis.toByteArray());
            }
        } catch (IOException e) {
            throw new CommandFailure("cannot write below " + folder, e);
        }
    }

    private static Iterator<Block> blocks(ChainGenerator generator, Block genesis, ChainLoad load) {
        return Stream.iterate(genesis, last -> generator.next(last.getHeader()).block())
                .limit(load.height())
                .iterator();
    }

    /** Returns {@code User1} and further clients of its organisation, which exist only in memory. */
    public List<SigningIdentity> clients(int count) throws IOException {
        MemberFiles first = network.user(1, "User1");
        Msp msp = Msp.ofDirectory(first.msp(), first.mspId(), MspVersion.V3_0, PROVIDER)
                .value();
        CertificateAuthority ca = network.organisation(1).readAuthorities().authority();
        List<SigningIdentity> clients = new ArrayList<>(List.of(ThrowawaySigner.of(first)));
        for (int number = 0; number < count - 1; number++) {
            String name = network.user(1, "Client" + number).name();
            IssuedCertificate issued = ca.issueIdentity(name, NodeRole.CLIENT);
            clients.add(
                    new ThrowawaySigner(issued.signingIdentity(msp, PROVIDER).value(), issued.privateKey()));
        }
        return clients;
    }

    /** Returns the chaincode as a client uses it. */
    public DefinedChaincode chaincode(ChannelId channel, SigningIdentity client) {
        return new DefinedChaincode(channel, CHAINCODE, client, endorsers());
    }

    private List<SigningIdentity> endorsers() {
        return IntStream.rangeClosed(1, network.organisations().size())
                .<SigningIdentity>mapToObj(this::identity)
                .toList();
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

    public static ByteString newValue(int bytes) {
        byte[] value = new byte[bytes];
        ThreadLocalRandom.current().nextBytes(value);
        return UnsafeByteOperations.unsafeWrap(value);
    }

    public Path genesis(ChannelId channel) {
        return folder.resolve(channel.equals(FIRST) ? "genesis.block" : channel.name() + ".block");
    }

    /** Gives the development orderer in a directory all channels, with only their genesis blocks. */
    public void storeGenesisBlocks(Path directory) throws IOException {
        for (ChannelId channel : channels()) {
            DevelopmentOrderer.store(
                    directory, channel, List.of(Input.block(genesis(channel))).iterator());
        }
    }

    /** Connects to the orderer as a user of the first organisation. */
    public Connection connectToOrderer(String user) {
        return Connection.open(
                endpoint().toString(),
                user(user),
                new TlsFiles(network.orderer().tlsCa(), null, null));
    }

    /** Where the ordering node keeps the chain. */
    public Path ordererData() {
        return folder.resolve("orderer");
    }

    public X509SigningIdentity orderer() {
        return network.orderer().identity();
    }

    public X509SigningIdentity user(String name) {
        return network.user(1, name).identity();
    }

    /** The first peer of an organisation. */
    public X509SigningIdentity identity(int organisation) {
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
