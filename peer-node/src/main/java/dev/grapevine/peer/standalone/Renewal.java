package dev.grapevine.peer.standalone;

import com.google.common.base.Throwables;
import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.msp.Identity;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.discovery.DiscoveryConfig;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.node.config.NodeConfiguration;
import dev.grapevine.node.health.WatchedCertificate;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509ExtendedTrustManager;

/** Compares new certificates with those in use. A defect that both have is no reason to keep the old ones. */
record Renewal(NodeOptions current, NodeOptions renewed) {
    /** Returns the first way in which the peer would be worse off with the new certificates. */
    Optional<String> loss(NodeConfiguration node, List<ChannelConfig> channels, Instant now) {
        if (current.certificates().stream().anyMatch(certificate -> certificate.hasExpired(now))) {
            return Optional.empty();
        }
        List<Function<NodeOptions, Optional<String>>> checks = new ArrayList<>();
        checks.add(own -> notValidYet(own, now));
        Stream.concat(advertisedHosts(node), namedHosts())
                .forEach(host -> checks.add(own -> own.tls().flatMap(tls -> missingHost(tls, host))));
        for (ChannelConfig channel : channels) {
            checks.add(own -> invalidEnrollment(own, channel));
            checks.add(own -> invalidTls(own, channel, true));
            checks.add(own -> invalidTls(own, channel, false));
        }
        return checks.stream()
                .flatMap(check -> check
                        .apply(renewed)
                        .filter(defect -> check.apply(current).isEmpty())
                        .stream())
                .findFirst();
    }

    private static Optional<String> notValidYet(NodeOptions own, Instant now) {
        for (WatchedCertificate certificate : own.chains()) {
            Instant start = certificate.chain().get(0).notBefore();
            if (now.isBefore(start)) {
                return Optional.of("the " + certificate.use() + " certificate is not valid before " + start);
            }
        }
        return Optional.empty();
    }

    private static Stream<String> advertisedHosts(NodeConfiguration node) {
        DiscoveryConfig gossip = node.settings().discovery();
        return Stream.of(
                        node.address(),
                        gossip.get(MembershipKeys.ENDPOINT),
                        gossip.get(MembershipKeys.EXTERNAL_ENDPOINT))
                .flatMap(address -> Endpoint.parse(address).accepted().stream())
                .map(Endpoint::host);
    }

    /** The peer cannot know which of its names applications and load balancers call. */
    private Stream<String> namedHosts() {
        return current.tls().stream()
                .flatMap(tls -> TlsTrust.hostsOf(tls.server().chain().get(0)).stream());
    }

    private static Optional<String> missingHost(NodeOptions.Tls tls, String host) {
        try {
            TlsTrust.requireHost(tls.server().chain().get(0), host);
            return Optional.empty();
        } catch (SSLException e) {
            return Optional.of("the peer would lose a TLS host name, because " + e.getMessage());
        }
    }

    private static Optional<String> invalidEnrollment(NodeOptions own, ChannelConfig channel) {
        Verdict<Identity> identity = channel.msps().deserialize(own.identity().serialized());
        Optional<Rejection> defect =
                identity.isAccepted() ? identity.value().validate() : Optional.of(identity.rejection());
        return defect.map(why -> invalid("enrollment", channel, why.detail()));
    }

    private static Optional<String> invalidTls(NodeOptions own, ChannelConfig channel, boolean asServer) {
        List<ByteString> cas =
                channel.msps().msp(own.msp().id()).map(Msp::tlsAuthorityPems).orElse(List.of());
        if (own.tls().isEmpty() || cas.isEmpty()) {
            return Optional.empty();
        }
        NodeOptions.Tls tls = own.tls().get();
        X509Certificate[] chain =
                (asServer ? tls.server() : tls.client()).chain().toArray(X509Certificate[]::new);
        try {
            X509ExtendedTrustManager trust =
                    TlsTrust.manager(TlsTrust.ofPem(cas).servers());
            if (asServer) {
                trust.checkServerTrusted(chain, "UNKNOWN");
            } else {
                trust.checkClientTrusted(chain, "UNKNOWN");
            }
            return Optional.empty();
        } catch (CertificateException | IllegalArgumentException e) {
            return Optional.of(invalid(
                    asServer ? "server-tls" : "client-tls",
                    channel,
                    Throwables.getRootCause(e).getMessage() + "; its CA is " + chain[0].getIssuerX500Principal()));
        }
    }

    private static String invalid(String use, ChannelConfig channel, String why) {
        return "the " + use + " certificate is not valid in channel " + channel.channel() + ": " + why;
    }
}
