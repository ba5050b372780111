package dev.grapevine.ledger.forecast;

import static dev.grapevine.ledger.forecast.Transition.REFUSED;
import static dev.grapevine.proto.RefusedException.require;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.OrdererSection;
import dev.grapevine.crypto.wire.GoProtobuf;
import dev.grapevine.proto.RefusedException;
import java.util.List;
import java.util.Set;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigUpdate;
import org.hyperledger.fabric.protos.common.ConfigValue;
import org.hyperledger.fabric.protos.orderer.ConsensusType;

/** The rules that Fabric's orderers apply to an update beyond those that peers apply, under either consensus. */
record OrdererRules(Transition change, Outlook outlook) {
    static final List<String> FIELDS = ValueFields.names("Orderer/ConsensusType", "type", "state");

    /** Fabric v3.1.6 has these limits for a configuration, and for an update's read set and write set. */
    private static final int MAX_DEPTH = 64;

    private static final int MAX_ELEMENTS = 100_000;

    void check(ConfigUpdate update, Roster roster) throws RefusedException {
        for (ConfigGroup root : List.of(
                update.getReadSet(),
                update.getWriteSet(),
                change.after().message().getChannelGroup())) {
            require(
                    depth(root) <= MAX_DEPTH && ConfigTree.of(root).size() <= MAX_ELEMENTS,
                    REFUSED,
                    "a configuration may have " + MAX_ELEMENTS + " elements, in groups that are nested " + MAX_DEPTH
                            + " deep");
        }
        checkMaintenance(update.getWriteSet());
        switch (change.next().consensusType()) {
            case Transition.RAFT -> new RaftRules(change, outlook).check();
            case Transition.BFT -> new BftRules(change, outlook).check(roster);
            default -> {}
        }
        new BatchRules(change, outlook).check(update);
        new ConsenterRules(change, outlook).check();
        checkState();
    }

    private static int depth(ConfigGroup group) {
        return 1
                + group.getGroupsMap().values().stream()
                        .mapToInt(OrdererRules::depth)
                        .max()
                        .orElse(0);
    }

    private void checkMaintenance(ConfigGroup written) throws RefusedException {
        OrdererSection was = change.was();
        OrdererSection next = change.next();
        boolean keepsType = was.consensusType().equals(next.consensusType());
        Set<String> capabilities = was.capabilities().names();
        require(
                capabilities.contains("V1_4_2")
                        || capabilities.contains("V2_0")
                        || (keepsType && state(change.after()) == 0),
                REFUSED,
                "maintenance mode needs the orderer capability V1_4_2 or later");
        if (state(change.before()) != state(change.after())) {
            ConfigGroup orderer = written.getGroupsOrDefault("Orderer", ConfigGroup.getDefaultInstance());
            require(
                    written.getValuesCount() == 0
                            && written.getGroupsCount() == 1
                            && orderer.getGroupsCount() == 0
                            && orderer.getValuesCount() == 1
                            && keepsType
                            && was.consensusMetadata().equals(next.consensusMetadata()),
                    REFUSED,
                    "an update that enters or leaves maintenance mode may change nothing else");
        }
        require(
                keepsType || (state(change.before()) != 0 && change.isSwitch()),
                REFUSED,
                "the consensus type can change only to BFT, and only in maintenance mode");
    }

    private void checkState() throws RefusedException {
        int state = state(change.after());
        if (state != state(change.before()) && ConsensusType.State.forNumber(state) == null) {
            outlook.harm("the orderers accept no transaction in the unknown consensus state " + state);
        }
        if (change.next().maintenance() && !change.was().maintenance()) {
            outlook.intended("in maintenance mode, the orderers accept no transactions and send no blocks to peers");
        }
    }

    /** The orderers treat every state but 0 as a pause, so its number matters. */
    private static int state(ChannelConfig config) throws RefusedException {
        ConfigValue value = config.message()
                .getChannelGroup()
                .getGroupsOrThrow("Orderer")
                .getValuesOrDefault("ConsensusType", ConfigValue.getDefaultInstance());
        return parse(ConsensusType.getDefaultInstance(), value.getValue(), "the consensus type")
                .getStateValue();
    }

    static <M extends Message> M parse(M type, ByteString bytes, String name) throws RefusedException {
        try {
            return GoProtobuf.parse(type, bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new RefusedException(REFUSED, name + " cannot be read: " + e.getMessage());
        }
    }
}
