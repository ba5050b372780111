package dev.grapevine.laboratory.bench.rig;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.config.OrdererSection.BatchLimits;
import dev.grapevine.crypto.generate.CertificateAuthority;
import dev.grapevine.crypto.generate.ChannelProfile;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.orderer.etcdraft.ConfigMetadata;
import org.hyperledger.fabric.protos.orderer.etcdraft.Consenter;
import org.hyperledger.fabric.protos.orderer.etcdraft.Options;

/**
 * The addresses of a run, which all its modes share.
 *
 * @param namespaces empty if the peers share the loopback interface
 * @param sites empty if all peers are at one site
 */
public record Testbed(Optional<Namespaces> namespaces, Optional<Sites> sites) {
    public static final String CHANNEL = ValidChains.FIRST.name();
    public static final Testbed LOOPBACK = new Testbed(Optional.empty(), Optional.empty());

    /** Blocks for gateway clients have up to 100 transactions, and wait for up to 500 ms. */
    public static final BatchLimits GATEWAY_BATCH = new BatchLimits(100, 10 << 20, 2 << 20, Duration.ofMillis(500));

    /** Gives each peer a network namespace if the driver has one of its own. A line divides them into two sites. */
    public static Testbed create(Supervisor.Assignment assignment, Optional<Line> line, int peers, IntPredicate isFar)
            throws IOException {
        if (line.isPresent()) {
            Sites sites = new Sites(assignment, line.get(), peers, isFar);
            return new Testbed(Optional.of(sites.namespaces()), Optional.of(sites));
        }
        return assignment.isolated() ? new Testbed(Optional.of(new Namespaces(peers)), Optional.empty()) : LOOPBACK;
    }

    /** Returns the place of an organisation's peer. The first argument counts the peers of all organisations. */
    public Place place(int peer, int organisation, int number) throws IOException {
        return namespaces.isPresent()
                ? namespaces.get().place(peer, organisation, number)
                : Place.local(organisation, number);
    }

    /** Returns the address at which the peers reach this process. */
    public String driverHost() {
        return namespaces.isPresent() ? Namespaces.HUB : "127.0.0.1";
    }

    /** Describes organisations with the same number of peers, and an orderer at a free port. */
    public NetworkDescription describe(Path keys, int organisations, int peers) throws IOException {
        return NetworkDescription.local(keys, organisations, peers)
                .withOrderers(new Endpoint(sites.isPresent() ? Sites.ORDERER : driverHost(), Ports.free()));
    }

    /**
     * Generates the keys, with TLS certificates for the peers' places, and genesis blocks that Fabric's orderer accepts too.
     *
     * @param channels the batch limits of each channel
     */
    public static ValidChains generate(
            Path keys, NetworkDescription network, List<Place> places, List<BatchLimits> channels) throws IOException {
        network.generate();
        for (Place place : places) {
            if (!place.address().isLoopbackAddress()) {
                certify(network.peer(place.organisation(), place.number()), place.host());
            }
        }
        String[] hosts =
                network.ordering().endpoints().stream().map(Endpoint::host).toArray(String[]::new);
        ByteString raft = raft(network.ordering().endpoint(), certify(network.orderer(), hosts));
        ValidChains chain = new ValidChains(keys, network);
        for (int number = 0; number < channels.size(); number++) {
            ChannelId channel = ValidChains.channel(number);
            ChannelProfile profile =
                    network.profile(channel).withConsensusMetadata(raft).withBatch(channels.get(number));
            Files.write(chain.genesis(channel), GenesisBlock.of(profile).toByteArray());
        }
        return chain;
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
}
