package dev.grapevine.cli.update;

import static dev.grapevine.proto.RefusedException.require;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.GoDuration;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.OrdererSection;
import dev.grapevine.crypto.config.SignedUpdate;
import dev.grapevine.crypto.msp.ChainBuilder;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Verdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.orderer.etcdraft.ConfigMetadata;
import org.hyperledger.fabric.protos.orderer.etcdraft.Consenter;
import org.hyperledger.fabric.protos.orderer.etcdraft.Options;

/** The rules that Fabric's orderers apply to an update beyond those that peers apply. */
record OrdererRules(OrdererSection before, OrdererSection after, Instant now) {
    private static final Set<String> CAPABILITIES = Set.of("V1_1", "V1_4_2", "V2_0");
    private static final String RAFT = "etcdraft";
    static final String BFT = "BFT";
    static final String REFUSED = "refused-by-orderers";

    /** About the size of a header with a certificate, and a signature. */
    private static final int SIGNATURE_BYTES = 1_000;

    /** The policy for submitting, which an orderer must also satisfy with each configuration transaction that it makes. */
    static String writers(ChannelConfig config) {
        return isInMaintenance(config) ? "/Channel/Orderer/Writers" : "/Channel/Writers";
    }

    static String readers(ChannelConfig config) {
        return isInMaintenance(config) ? "/Channel/Orderer/Readers" : "/Channel/Readers";
    }

    static boolean isInMaintenance(ChannelConfig config) {
        return config.orderer().filter(OrdererSection::maintenance).isPresent();
    }

    /** Estimates a configuration transaction without its update. It is signed by an administrator, a submitter and an orderer. */
    static long transactionBytes(ChannelConfig config) {
        return config.message().getSerializedSize() + 3L * SIGNATURE_BYTES;
    }

    void check(SignedUpdate signed, ChannelConfig next, Outlook outlook) throws RefusedException {
        for (String name : after.capabilities().names()) {
            require(CAPABILITIES.contains(name), REFUSED, "orderers do not support the orderer capability " + name);
        }
        checkSize(signed, next, outlook);
        checkMaintenance(signed.update().getWriteSet());
        if (before.consensusType().equals(BFT) || after.consensusType().equals(BFT)) {
            new BftRules(before, after).check(next, outlook);
        } else if (after.consensusType().equals(RAFT)
                && !after.consensusMetadata().isEmpty()) {
            checkRaft(outlook);
        } else if (after.consensusType().equals(RAFT)
                && !before.consensusMetadata().isEmpty()) {
            outlook.harm("the Raft orderers have neither consenters nor options any more");
        }
    }

    private void checkSize(SignedUpdate signed, ChannelConfig next, Outlook outlook) throws RefusedException {
        long limit = before.batch().absoluteMaxBytes();
        long least = (long) next.message().getSerializedSize() + signed.update().getSerializedSize();
        require(
                least <= limit,
                REFUSED,
                "the configuration transaction has more than " + least + " bytes, and absolute_max_bytes is " + limit);
        long signers = 3L + next.application().mspIds().size() + after.mspIds().size();
        if (least + signers * SIGNATURE_BYTES > limit) {
            outlook.unchecked("whether the configuration transaction with all signatures fits into absolute_max_bytes");
        }
    }

    private void checkMaintenance(ConfigGroup written) throws RefusedException {
        boolean keepsType = before.consensusType().equals(after.consensusType());
        Set<String> capabilities = before.capabilities().names();
        require(
                capabilities.contains("V1_4_2") || capabilities.contains("V2_0") || (keepsType && !after.maintenance()),
                REFUSED,
                "maintenance mode needs the orderer capability V1_4_2 or later");
        if (before.maintenance() != after.maintenance()) {
            ConfigGroup orderer = written.getGroupsOrDefault("Orderer", ConfigGroup.getDefaultInstance());
            require(
                    written.getValuesCount() == 0
                            && written.getGroupsCount() == 1
                            && orderer.getGroupsCount() == 0
                            && orderer.getValuesCount() == 1
                            && keepsType
                            && before.consensusMetadata().equals(after.consensusMetadata()),
                    REFUSED,
                    "an update that enters or leaves maintenance mode may change nothing else");
        }
        require(
                keepsType || (before.maintenance() && after.consensusType().equals(BFT)),
                REFUSED,
                "the consensus type can change only to BFT, and only in maintenance mode");
    }

    private void checkRaft(Outlook outlook) throws RefusedException {
        ConfigMetadata metadata = raft(after);
        checkOptions(metadata.getOptions());
        List<Consenter> was = raft(before).getConsentersList();
        List<Consenter> consenters = metadata.getConsentersList();
        require(!consenters.isEmpty(), REFUSED, "the channel would have no consenter");
        List<Consenter> added = onlyIn(consenters, was);
        Set<ByteString> seen = new HashSet<>();
        for (Consenter consenter : consenters) {
            String name = "the consenter " + consenter.getHost() + ":" + consenter.getPort();
            for (ByteString pem : Stream.of(consenter.getClientTlsCert(), consenter.getServerTlsCert())
                    .distinct()
                    .toList()) {
                require(seen.add(pem), REFUSED, name + " has the TLS certificate of another consenter");
                checkCertificate(name, pem, added.contains(consenter));
            }
        }
        int removed = onlyIn(was, consenters).size();
        require(
                added.size() <= 1 && removed <= 1,
                REFUSED,
                "Raft changes one consenter at a time, but the update adds " + added.size() + " and removes "
                        + removed);
        if (!was.equals(consenters)) {
            outlook.unchecked("whether enough consenters are running and reachable; afterwards the quorum is "
                    + (consenters.size() / 2 + 1) + " of " + consenters.size());
        }
    }

    private static void checkOptions(Options options) throws RefusedException {
        require(
                options.getHeartbeatTick() != 0
                        && options.getMaxInflightBlocks() != 0
                        && Integer.compareUnsigned(options.getElectionTick(), options.getHeartbeatTick()) > 0,
                REFUSED,
                "the Raft options heartbeat_tick and max_inflight_blocks must be positive, and election_tick above heartbeat_tick");
        require(
                GoDuration.parse(options.getTickInterval())
                        .filter(tick -> !tick.isZero())
                        .isPresent(),
                REFUSED,
                "the Raft option tick_interval is '" + options.getTickInterval()
                        + "'; a duration such as 500ms is needed");
    }

    /** Either purpose suffices, and only a new consenter's certificate must not have expired. */
    private void checkCertificate(String consenter, ByteString pem, boolean isNew) throws RefusedException {
        ChainBuilder roots = ChainBuilder.trusting(tlsCas(Msp::tlsRootPems));
        List<ByteString> shown = new ArrayList<>(List.of(der(pem)));
        shown.addAll(tlsCas(Msp::tlsAuthorityPems));
        List<Verdict<Boolean>> chains = Stream.of(ChainBuilder.Purpose.values())
                .map(purpose -> Verdict.of(() -> {
                    roots.demandTlsChain(shown, purpose, now);
                    return true;
                }))
                .toList();
        if (chains.stream().noneMatch(Verdict::isAccepted)) {
            require(
                    !isNew && chains.get(0).rejection().reason().equals(ChainBuilder.OUTSIDE_VALIDITY),
                    REFUSED,
                    "the orderers' TLS CAs do not accept the certificate of " + consenter + ": "
                            + chains.get(0).rejection().detail());
        }
    }

    private List<ByteString> tlsCas(Function<Msp, List<ByteString>> pems) {
        return after.organisations().values().stream()
                .flatMap(organisation -> pems.apply(organisation.msp()).stream())
                .map(OrdererRules::der)
                .toList();
    }

    private static ByteString der(ByteString pem) {
        return Pem.first(pem).map(Pem::content).orElse(ByteString.EMPTY);
    }

    /** Raft knows a consenter by its client certificate. */
    private static List<Consenter> onlyIn(List<Consenter> these, List<Consenter> others) {
        List<ByteString> known =
                others.stream().map(Consenter::getClientTlsCert).toList();
        return these.stream()
                .filter(each -> !known.contains(each.getClientTlsCert()))
                .toList();
    }

    private static ConfigMetadata raft(OrdererSection section) throws RefusedException {
        try {
            return ConfigMetadata.parseFrom(section.consensusMetadata());
        } catch (InvalidProtocolBufferException e) {
            throw new RefusedException(REFUSED, "the Raft metadata is malformed: " + e.getMessage());
        }
    }
}
