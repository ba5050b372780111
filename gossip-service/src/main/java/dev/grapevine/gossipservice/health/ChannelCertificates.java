package dev.grapevine.gossipservice.health;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Printable;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.OrdererSection;
import dev.grapevine.crypto.msp.Lifetime;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigValue;
import org.hyperledger.fabric.protos.common.Orderers;
import org.hyperledger.fabric.protos.orderer.etcdraft.ConfigMetadata;

/** The certificates of the CAs and the consenters in one configuration of a channel. */
public final class ChannelCertificates {
    private static final int MOST_NAMED = 5;

    private record Entry(String name, Lifetime lifetime) {}

    private final ChannelId channel;
    private final Set<Entry> entries = new LinkedHashSet<>();

    public ChannelCertificates(ChannelConfig config) {
        this.channel = config.channel();
        for (Msp msp : config.msps().all()) {
            String of = " of " + Printable.of(msp.id().name());
            msp.caLifetimes().forEach(ca -> entries.add(new Entry("the CA " + ca.subject() + of, ca)));
            msp.tlsCaLifetimes().forEach(ca -> entries.add(new Entry("the TLS CA " + ca.subject() + of, ca)));
        }
        config.orderer()
                .ifPresent(orderer -> addConsenters(
                        orderer, config.message().getChannelGroup().getGroupsOrThrow("Orderer")));
    }

    private void addConsenters(OrdererSection orderer, ConfigGroup group) {
        try {
            if (orderer.consensusType().equals("etcdraft")) {
                ConfigMetadata.parseFrom(orderer.consensusMetadata())
                        .getConsentersList()
                        .forEach(raft -> add("TLS", raft.getHost(), raft.getServerTlsCert(), raft.getClientTlsCert()));
            } else {
                Orderers.parseFrom(group.getValuesOrDefault("Orderers", ConfigValue.getDefaultInstance())
                                .getValue())
                        .getConsenterMappingList()
                        .forEach(bft -> {
                            add("TLS", bft.getHost(), bft.getServerTlsCert(), bft.getClientTlsCert());
                            add("enrollment", bft.getHost(), bft.getIdentity());
                        });
            }
        } catch (InvalidProtocolBufferException e) {
            // Only orderers have to understand this value, and one that does not parse names no certificate.
        }
    }

    private void add(String use, String host, ByteString... pems) {
        String name = "the " + use + " certificate of the consenter " + Printable.of(host);
        Stream.of(pems)
                .flatMap(pem -> Lifetime.ofPem(pem).stream())
                .forEach(lifetime -> entries.add(new Entry(name, lifetime)));
    }

    public List<HealthFinding> findings(Instant now) {
        return Stream.of(
                        describe(lifetime -> lifetime.hasExpired(now), "expired")
                                .map(names -> Problem.CHANNEL_CERTIFICATE_EXPIRED.in(
                                        channel, "has expired certificates in its configuration: " + names)),
                        describe(lifetime -> lifetime.expiresSoon(now), "expires")
                                .map(names -> Problem.CHANNEL_CERTIFICATE_EXPIRING.in(
                                        channel, "has expiring certificates in its configuration: " + names)))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<String> describe(Predicate<Lifetime> holds, String verb) {
        List<Entry> found = entries.stream()
                .filter(entry -> holds.test(entry.lifetime()))
                .sorted(Comparator.comparing(entry -> entry.lifetime().notAfter()))
                .toList();
        String rest = found.size() > MOST_NAMED ? "; and " + (found.size() - MOST_NAMED) + " more" : "";
        return found.stream()
                .limit(MOST_NAMED)
                .map(entry ->
                        entry.name() + " " + verb + " at " + entry.lifetime().notAfter())
                .reduce((one, other) -> one + "; " + other)
                .map(names -> names + rest);
    }
}
