package dev.grapevine.laboratory.bench.processes;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.config.OrdererSection.BatchLimits;
import dev.grapevine.crypto.generate.CertificateAuthority;
import dev.grapevine.crypto.generate.ChannelProfile;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.laboratory.bench.MeasuredPeer;
import dev.grapevine.laboratory.bench.ValidChains;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.orderer.etcdraft.ConfigMetadata;
import org.hyperledger.fabric.protos.orderer.etcdraft.Consenter;
import org.hyperledger.fabric.protos.orderer.etcdraft.Options;

/**
 * The addresses, keys and genesis block that all modes of a run share.
 *
 * @param namespaces empty if the peers share the loopback interface
 * @param sites empty if all peers are at one site
 */
public record Testbed(
        ValidChains chain, List<MeasuredPeer.Place> places, Optional<Namespaces> namespaces, Optional<Sites> sites) {
    public static final String CHANNEL = ValidChains.FIRST.name();

    private static final int MAX_BLOCK_BYTES = 10 << 20;
    /** Only the chaincode's definition waits for this timeout. Every other block is cut by its number of transactions. */
    private static final Duration BATCH_TIMEOUT = Duration.ofSeconds(2);

    static Testbed create(Path directory, Plan plan, Supervisor.Assignment assignment, Optional<Line> line)
            throws IOException {
        boolean isolated = assignment.isolated();
        Optional<Sites> sites = Optional.empty();
        Optional<Namespaces> namespaces = Optional.empty();
        String host = "127.0.0.1";
        if (line.isPresent()) {
            sites = Optional.of(new Sites(assignment, line.get(), plan.peers, peer -> peer >= Sites.near(plan.peers)));
            namespaces = sites.map(Sites::namespaces);
            host = Sites.ORDERER;
        } else if (isolated) {
            namespaces = Optional.of(new Namespaces(plan.peers));
            host = Namespaces.HUB;
        }
        Endpoint orderer = new Endpoint(host, Ports.free());
        NetworkDescription network =
                NetworkDescription.local(directory, 2, plan.peers).withOrderers(orderer);
        network.generate();
        ValidChains chain = new ValidChains(directory, network);
        List<MeasuredPeer.Place> places = new ArrayList<>();
        for (int peer = 0; peer < plan.peers; peer++) {
            MeasuredPeer.Place place = isolated ? namespaces.orElseThrow().place(peer) : MeasuredPeer.Place.local(peer);
            certify(network.peer(1, peer), place.host());
            places.add(place);
        }
        ByteString certificate = certify(network.orderer(), orderer.host());
        ChannelProfile channel = network.profile(ValidChains.FIRST)
                .withConsensusMetadata(raft(orderer, certificate))
                .withBatch(new BatchLimits(plan.transactions, MAX_BLOCK_BYTES, MAX_BLOCK_BYTES, BATCH_TIMEOUT));
        Files.write(chain.genesis(ValidChains.FIRST), GenesisBlock.of(channel).toByteArray());
        return new Testbed(chain, List.copyOf(places), namespaces, sites);
    }

    /** Replaces a node's TLS certificate with one for its addresses, and returns that certificate. */
    public static ByteString certify(MemberFiles node, String... hosts) throws IOException {
        ByteString pem = ByteString.EMPTY;
        try (Stream<Path> files = Files.list(node.directory().resolve("../../tlsca"))) {
            for (Path file : files.toList()) {
                pem = pem.concat(ByteString.copyFrom(Files.readAllBytes(file)));
            }
        }
        IssuedCertificate issued = CertificateAuthority.find(
                        pem, Validity.startingNow(Instant.now()), new SecureRandom())
                .orElseThrow()
                .issueTls(node.name(), List.of(hosts));
        Files.write(node.tls().resolve("server.crt"), issued.pem().toByteArray());
        Files.write(node.tls().resolve("server.key"), issued.keyPem().toByteArray());
        return issued.pem();
    }

    /** Describes a Raft cluster of one orderer, with the options of Fabric's sample configuration. */
    public static ByteString raft(Endpoint orderer, ByteString certificate) {
        return ConfigMetadata.newBuilder()
                .addConsenters(Consenter.newBuilder()
                        .setHost(orderer.host())
                        .setPort(orderer.port())
                        .setClientTlsCert(certificate)
                        .setServerTlsCert(certificate))
                .setOptions(Options.newBuilder()
                        .setTickInterval("500ms")
                        .setElectionTick(10)
                        .setHeartbeatTick(1)
                        .setMaxInflightBlocks(5)
                        .setSnapshotIntervalSize(16 << 20))
                .build()
                .toByteString();
    }

    /** Returns the command that runs a peer at its place. */
    List<String> command(int peer, List<String> program) {
        List<String> mortal = Linux.mortal(program);
        return namespaces.map(each -> each.inside(peer, mortal)).orElse(mortal);
    }
}
