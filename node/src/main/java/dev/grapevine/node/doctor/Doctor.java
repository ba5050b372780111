package dev.grapevine.node.doctor;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.comm.grpc.host.ProxyRule;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.crypto.pkcs11.Pkcs11Settings;
import dev.grapevine.crypto.pkcs11.TokenException;
import dev.grapevine.discovery.DiscoveryConfig;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.config.NodeConfiguration;
import dev.grapevine.node.health.WatchedCertificate;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.health.HealthFinding;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Answers why others do not see a peer. It needs the peer's files and its place in the network, not the peer itself, and says what it finds
 * when that does not run.
 */
public final class Doctor {
    /** With less no certificate is refused, and no request for being old. */
    private static final Duration TOLERATED = Duration.ofMinutes(1);

    private static final int MOST_ANCHORS = 16;

    /** Longer than a peer takes to try one address. */
    private static final Duration ANCHOR_TIMEOUT = Duration.ofSeconds(12);

    private final NodeConfiguration configuration;
    private final NodeOptions own;
    private final NodeResources resources;
    private final Clock clock;
    private final HandshakeProbe caller;

    /**
     * The result of examining a peer.
     *
     * @param acceptingPeers the bootstrap peers that have accepted the peer, which is not among them under any address
     */
    public record Examination(List<Finding> findings, List<String> acceptingPeers) {
        private static Examination of(List<Finding> findings) {
            return new Examination(findings, List.of());
        }
    }

    private Doctor(NodeConfiguration configuration, NodeOptions own, NodeResources resources, Clock clock) {
        this.configuration = configuration;
        this.own = own;
        this.resources = resources;
        this.clock = clock;
        this.caller = caller(Advertised.all(configuration));
    }

    private HandshakeProbe caller(List<Advertised> toTry) {
        return new HandshakeProbe(
                own.identity(),
                own.tls().map(NodeOptions.Tls::client),
                toTry.stream().map(Advertised::address).toList(),
                resources.netty(),
                clock);
    }

    /**
     * Examines a peer, which takes up to half a minute where calls are not answered.
     *
     * @param channelCas the TLS CAs that the running peer trusts through its channels
     * @param anchors anchor peers of other organisations, which try the peer's external endpoint
     */
    public static Examination examine(
            NodeConfiguration configuration,
            Supplier<List<ByteString>> channelCas,
            Supplier<List<String>> anchors,
            NodeResources resources,
            Clock clock) {
        return examine(configuration, resources, clock, doctor -> doctor.examine(channelCas, anchors));
    }

    /** Examines all that does not need the peer to run: its files, the clock and its bootstrap peers. */
    public static List<Finding> examineBeforeStart(
            NodeConfiguration configuration, NodeResources resources, Clock clock) {
        return examine(
                        configuration,
                        resources,
                        clock,
                        doctor -> Examination.of(doctor.surroundings(doctor.bootstrapPeers(), List::of)))
                .findings();
    }

    private static Examination examine(
            NodeConfiguration configuration,
            NodeResources resources,
            Clock clock,
            Function<Doctor, Examination> examination) {
        try {
            configuration.tls().ifPresent(files -> demandUsable(files.certificate(), files.key()));
        } catch (IllegalArgumentException | UncheckedIOException e) {
            return Examination.of(
                    List.of(unusable(e, "peer.tls.cert.file", "peer.tls.cert.file and peer.tls.key.file")));
        }
        try {
            configuration.tls().ifPresent(files -> demandUsable(files.clientCertificate(), files.clientKey()));
        } catch (IllegalArgumentException | UncheckedIOException e) {
            return Examination.of(List.of(
                    unusable(e, "peer.tls.clientCert.file", "peer.tls.clientCert.file and peer.tls.clientKey.file")));
        }
        try {
            return examination.apply(new Doctor(configuration, NodeOptions.of(configuration), resources, clock));
        } catch (IllegalArgumentException | UncheckedIOException e) {
            if (e.getCause() instanceof TokenException) {
                return Examination.of(List.of(Finding.wrong(
                        "this peer cannot sign: " + e.getMessage(),
                        "peer.BCCSP.PKCS11",
                        "Check the HSM and the keys below peer.BCCSP.PKCS11.")));
            }
            return Examination.of(List.of(unusable(e, "peer.mspConfigPath", "peer.mspConfigPath")));
        }
    }

    private static void demandUsable(Path certificate, Path key) {
        TlsCredentials.ofFiles(certificate, key);
    }

    private static Finding unusable(RuntimeException why, String key, String keys) {
        return Finding.wrong("this peer cannot start: " + why.getMessage(), key, "Correct the files in " + keys + ".");
    }

    private DiscoveryConfig discovery() {
        return configuration.settings().discovery();
    }

    private Examination examine(Supplier<List<ByteString>> channelCas, Supplier<List<String>> anchors) {
        List<Advertised> addresses = Advertised.all(configuration);
        CompletableFuture<Contact> self = call(fromHere(configuration.listenAddress()));
        List<CompletableFuture<Contact>> calls =
                addresses.stream().map(each -> call(each.address())).toList();
        List<Contact> peers = bootstrapPeers();
        List<Finding> findings = surroundings(peers, channelCas);
        OwnEndpointCheck myself = new OwnEndpointCheck(own, self.join());
        findings.addAll(myself.judge());
        InetSocketAddress bound =
                Endpoint.parseListening(configuration.listenAddress()).value().toListen();
        if (myself.isUpToDate()) {
            List<Contact> others = peers.stream()
                    .filter(peer -> !peer.identity().equals(myself.contact().identity()))
                    .toList();
            for (int i = 0; i < addresses.size(); i++) {
                Advertised address = addresses.get(i);
                Contact here = calls.get(i).join();
                Optional<String> fault = myself.fault(here);
                Finding inside = address.judge(
                        i, here.unreachable().isPresent() && address.mayBeForwardedTo(bound), fault, others);
                Optional<Finding> outside = address.address().equals(discovery().get(MembershipKeys.EXTERNAL_ENDPOINT))
                        ? askAnchors(anchors.get(), fault)
                        : Optional.empty();
                // The organisation's own peers dial only the first address.
                if (outside.isEmpty() || (i == 0 && inside.level() != Finding.Level.NOTE)) {
                    findings.add(inside);
                }
                outside.ifPresent(findings::add);
            }
        }

        if (addresses.stream()
                .anyMatch(each -> Endpoint.parse(each.address()).value().isHiddenAt(bound))) {
            findings.add(Finding.note(
                    "this peer listens only on the loopback interface, at "
                            + bound.getAddress().getHostAddress(),
                    "peer.listenAddress",
                    "If other machines must connect, set peer.listenAddress to 0.0.0.0:" + bound.getPort() + "."));
        }
        if (discovery().get(MembershipKeys.EXTERNAL_ENDPOINT).isEmpty()) {
            findings.add(Finding.note(
                    "other organisations cannot discover this peer",
                    "peer.gossip.externalEndpoint",
                    "If they should, set peer.gossip.externalEndpoint to the address at which they can reach"
                            + " it."));
        }
        return new Examination(
                findings,
                peers.stream()
                        .filter(peer -> new BootstrapPeerCheck(own, channelCas, peer).accepts())
                        .map(Contact::address)
                        .toList());
    }

    /** Other organisations are not told the internal address. */
    private Optional<Finding> askAnchors(List<String> anchors, Optional<String> faultHere) {
        Advertised external = new Advertised(Advertised.EXTERNAL, discovery().get(MembershipKeys.EXTERNAL_ENDPOINT));
        HandshakeProbe probe = caller(List.of(external));
        List<CompletableFuture<Contact>> calls = anchors.stream()
                .filter(anchor -> Endpoint.fault(anchor).isEmpty())
                .limit(MOST_ANCHORS)
                .map(anchor -> CompletableFuture.supplyAsync(
                        () -> probe.exchange(anchor, ANCHOR_TIMEOUT), resources.control()))
                .toList();
        return external.triedByAnchors(
                calls.stream().map(CompletableFuture::join).toList(), faultHere);
    }

    private List<Contact> bootstrapPeers() {
        List<Advertised> addresses = Advertised.all(configuration);
        return discovery().get(MembershipKeys.BOOTSTRAP).stream()
                .filter(address ->
                        addresses.stream().noneMatch(mine -> mine.address().equals(address)))
                .map(this::call)
                .toList()
                .stream()
                .map(CompletableFuture::join)
                .toList();
    }

    private List<Finding> surroundings(List<Contact> peers, Supplier<List<ByteString>> channelCas) {
        List<Finding> findings = new ArrayList<>(ProxyCheck.judge(ProxyRule.ofProcess(), called(peers)));
        findings.addAll(clock(peers));
        findings.addAll(certificates());
        own.tls().stream()
                .flatMap(tls -> tls.keyUsageFaults().stream())
                .forEach(fault -> findings.add(Finding.wrong(
                        fault + ", so clients in Java and Node.js refuse it",
                        "peer.tls.cert.file",
                        "Issue it again with that key usage. See peer.tls.cert.file and peer.tls.clientCert.file.")));
        if (configuration.keys() instanceof Pkcs11Settings token) {
            // Loading the identity has made a signature and verified it.
            findings.add(Finding.good(token + " signs with the key of the enrollment certificate"));
        }
        peers.forEach(peer -> findings.add(new BootstrapPeerCheck(own, channelCas, peer).judge()));
        return findings;
    }

    private List<String> called(List<Contact> peers) {
        return Stream.concat(
                        Advertised.all(configuration).stream().map(Advertised::address),
                        peers.stream().map(Contact::address))
                .toList();
    }

    private CompletableFuture<Contact> call(String address) {
        return CompletableFuture.supplyAsync(() -> caller.call(address), resources.control());
    }

    /** How a program on this machine calls an address that a peer listens at. The result is exempted from the proxy. */
    public static String fromHere(String listenAddress) {
        Endpoint address = Endpoint.parseListening(listenAddress).value();
        boolean any = address.toListen().getAddress().isAnyLocalAddress();
        Endpoint local = any ? new Endpoint("localhost", address.port()) : address;
        ProxyRule.ofProcess().exemptOwnServer(local);
        return local.toString();
    }

    private static List<Finding> clock(List<Contact> peers) {
        return peers.stream()
                .flatMap(peer -> peer.dialBack().stream()
                        .map(answer ->
                                clock(peer, Duration.between(Instant.ofEpochMilli(answer.getTime()), peer.end()))))
                .toList();
    }

    private static Finding clock(Contact peer, Duration ahead) {
        return ahead.abs().compareTo(TOLERATED) <= 0
                ? Finding.good("the clock agrees with that of " + peer.address())
                : Finding.wrong(
                        "the clock of this machine is " + ahead.abs().toSeconds() + " s "
                                + (ahead.isNegative() ? "behind" : "ahead of") + " that of " + peer.address(),
                        "",
                        "Set the clock, preferably with NTP; core.yaml needs no change. With a wrong clock,"
                                + " certificate validity is misjudged and orderers refuse requests.");
    }

    private List<Finding> certificates() {
        return own.chains().stream().flatMap(this::certificate).toList();
    }

    private Stream<Finding> certificate(WatchedCertificate certificate) {
        List<HealthFinding> findings = certificate.findings(clock.instant());
        if (findings.isEmpty()) {
            return Stream.of(Finding.good("the " + certificate.use() + " certificate of this peer is valid until "
                    + certificate.expiry().notAfter()));
        }
        String key = key(certificate);
        return findings.stream()
                .map(Finding::of)
                .map(found -> new Finding(found.level(), found.what(), key, found.remedy() + " See " + key + "."));
    }

    private static String key(WatchedCertificate certificate) {
        return switch (certificate.use()) {
            case "enrollment" -> "peer.mspConfigPath";
            case "client-tls" -> "peer.tls.clientCert.file";
            default -> "peer.tls.cert.file";
        };
    }
}
