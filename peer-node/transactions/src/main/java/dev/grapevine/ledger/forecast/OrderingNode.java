package dev.grapevine.ledger.forecast;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.OrdererSection;
import dev.grapevine.crypto.msp.ChainBuilder;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.wire.GoProtobuf;
import dev.grapevine.proto.Endpoint;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.ConfigValue;
import org.hyperledger.fabric.protos.common.Orderers;
import org.hyperledger.fabric.protos.orderer.etcdraft.ConfigMetadata;

/**
 * A consenter of Raft or BFT.
 *
 * @param bft the entry of the consenter mapping; empty under Raft
 */
record OrderingNode(Endpoint address, ByteString clientTls, ByteString serverTls, Optional<Mapped> bft) {
    private static final String NO_MSP = "(no MSP ID)";

    /** The number and the identity under which a BFT consenter signs. */
    record Mapped(int id, KnownMember member) {}

    /** Returns the consenters of the consensus type that is in force. Metadata that does not parse has none, and its own rule refuses it. */
    static List<OrderingNode> of(ChannelConfig config) {
        OrdererSection section = Transition.orderers(config);
        try {
            return switch (section.consensusType()) {
                case Transition.RAFT ->
                    GoProtobuf.parse(ConfigMetadata.getDefaultInstance(), section.consensusMetadata())
                            .getConsentersList()
                            .stream()
                            .map(raft -> new OrderingNode(
                                    new Endpoint(raft.getHost(), raft.getPort()),
                                    raft.getClientTlsCert(),
                                    raft.getServerTlsCert(),
                                    Optional.empty()))
                            .toList();
                case Transition.BFT ->
                    mapping(config).getConsenterMappingList().stream()
                            .map(bft -> new OrderingNode(
                                    new Endpoint(bft.getHost(), bft.getPort()),
                                    bft.getClientTlsCert(),
                                    bft.getServerTlsCert(),
                                    Optional.of(new Mapped(
                                            bft.getId(),
                                            KnownMember.of(
                                                    bft.getMspId().isEmpty() ? NO_MSP : bft.getMspId(),
                                                    bft.getIdentity(),
                                                    KnownMember.Source.ORDERER)))))
                            .toList();
                default -> List.of();
            };
        } catch (InvalidProtocolBufferException malformed) {
            return List.of();
        }
    }

    private static Orderers mapping(ChannelConfig config) throws InvalidProtocolBufferException {
        return GoProtobuf.parse(
                Orderers.getDefaultInstance(),
                config.message()
                        .getChannelGroup()
                        .getGroupsOrThrow("Orderer")
                        .getValuesOrDefault("Orderers", ConfigValue.getDefaultInstance())
                        .getValue());
    }

    /** Returns how many consenters of a configuration must work. */
    static int quorum(ChannelConfig config) {
        int all = of(config).size();
        int faulty = Transition.isBft(config) ? (all - 1) / 3 : 0;
        return (all + faulty) / 2 + 1;
    }

    /** Returns the node as Raft knows it. */
    OrderingNode withoutMapping() {
        return new OrderingNode(address, clientTls, serverTls, Optional.empty());
    }

    /** Returns why somebody who trusts the TLS CAs of these MSPs cannot connect to the node at its address. */
    Optional<String> dialFault(Collection<Msp> trusted, Instant now) {
        TlsCertificate certificate = new TlsCertificate(serverTls);
        return certificate
                .refusal(trusted, ChainBuilder.Purpose.SERVER, now)
                .map(why -> "its TLS server certificate is not trusted: " + why.detail())
                .or(() -> certificate.names(address.host())
                        ? Optional.empty()
                        : Optional.of("its TLS server certificate is not for " + address.host()));
    }

    @Override
    public String toString() {
        return "the consenter " + address;
    }
}
