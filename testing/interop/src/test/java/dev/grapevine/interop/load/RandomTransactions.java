package dev.grapevine.interop.load;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.DefinitionChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.state.WorldState;
import dev.grapevine.proto.ChannelId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.ledger.rwset.TxReadWriteSet;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;
import org.hyperledger.fabric.protos.peer.Endorsement;
import org.hyperledger.fabric.protos.peer.lifecycle.StateData;

/** Transactions of every kind that an ordering service lets through, most of them in good order. */
final class RandomTransactions {
    /** No peer has the private data of these transactions, and BFT orderers would refuse the duplicates among them. */
    static final Map<String, String> NETWORK = Map.of(
            "CORE_PEER_GOSSIP_PVTDATA_PULLRETRYTHRESHOLD", "0s",
            "CORE_PEER_GOSSIP_PVTDATA_RECONCILIATIONENABLED", "false",
            "LAB_ORDERING", "raft");

    private static final ChannelId CHANNEL = new ChannelId(FabricNetwork.CHANNEL);
    static final List<String> CHAINCODES = List.of("assets", "market");
    private static final int NONCE_BYTES = 24;
    private static final int REMEMBERED = 50;

    private final Members members;
    private final WorldState state;
    private final Random random;
    private final RandomChanges changes;
    private final List<Envelope> earlier = new ArrayList<>();

    RandomTransactions(Members members, WorldState state, Random random) {
        this.members = members;
        this.state = state;
        this.random = random;
        this.changes = new RandomChanges(state, random);
    }

    /** Leaves out the unusual keys, which were chosen for LevelDB. */
    void keepToUsualKeys() {
        changes.keepToUsualKeys();
    }

    private boolean once(int in) {
        return random.nextInt(in) == 0;
    }

    private <T> T pick(List<T> from) {
        return from.get(random.nextInt(from.size()));
    }

    /** The next one, or one that was submitted before. */
    Envelope next() {
        if (!earlier.isEmpty() && once(25)) {
            return pick(earlier);
        }
        if (once(6)) {
            return policies(pick(CHAINCODES));
        }
        Envelope transaction = once(60) ? definition(pick(CHAINCODES)) : invocation();
        if (earlier.size() == REMEMBERED) {
            earlier.remove(0);
        }
        earlier.add(transaction);
        return transaction;
    }

    /** The first definitions of all chaincodes, to begin with. */
    List<Envelope> definitions() {
        return CHAINCODES.stream()
                .map(chaincode -> draft(
                                DefinitionChanges.LIFECYCLE,
                                ChaincodeChanges.together(Definitions.next(chaincode, 1, random)))
                        .endorsedBy(List.of(members.peer1(), members.peer2())))
                .toList();
    }

    private Envelope definition(String chaincode) {
        return endorsed(draft(
                DefinitionChanges.LIFECYCLE,
                ChaincodeChanges.together(Definitions.next(chaincode, sequence(chaincode) + 1, random))));
    }

    private long sequence(String chaincode) {
        StateEntry entry = state.get(
                Space.ofPublic(DefinitionChanges.LIFECYCLE),
                ByteString.copyFromUtf8(DefinitionChanges.sequenceKey(chaincode)));
        try {
            return entry == null ? 0 : StateData.parseFrom(entry.value()).getInt64();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the sequence of " + chaincode + " cannot be read", e);
        }
    }

    private TransactionDraft draft(String chaincode, TxReadWriteSet results) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        return new TransactionDraft(CHANNEL, chaincode, pick(members.creators()), ByteString.copyFrom(nonce), results);
    }

    /** Policies of keys are changed in good form, and once. */
    private Envelope policies(String chaincode) {
        return signed(draft(chaincode, ChaincodeChanges.together(simulated(chaincode), changes.ofPolicies(chaincode))));
    }

    private Envelope invocation() {
        String chaincode = pick(CHAINCODES);
        ChaincodeChanges own = changes.of(chaincode);
        if (!once(8)) {
            return endorsed(draft(chaincode, ChaincodeChanges.together(simulated(chaincode), own)));
        }
        String other = CHAINCODES.get(1 - CHAINCODES.indexOf(chaincode));
        return endorsed(draft(chaincode, ChaincodeChanges.together(simulated(chaincode), own, changes.of(other))));
    }

    /** The reads of endorsers before a chaincode begins: its definition must not have changed since. */
    private ChaincodeChanges simulated(String chaincode) {
        String sequence = DefinitionChanges.sequenceKey(chaincode);
        return ChaincodeChanges.of(DefinitionChanges.LIFECYCLE)
                .read(
                        sequence,
                        state.version(Space.ofPublic(DefinitionChanges.LIFECYCLE), ByteString.copyFromUtf8(sequence)));
    }

    private Envelope endorsed(TransactionDraft draft) {
        return once(24) ? malformed(draft) : signed(draft);
    }

    private Envelope signed(TransactionDraft draft) {
        return switch (random.nextInt(24)) {
            case 0 -> draft.endorsedBy(List.of(members.peer1()));
            case 1 -> draft.endorsedBy(List.of(members.peer2()));
            case 2 -> draft.endorsedBy(List.of(members.peer2(), members.peer2()));
            case 3 -> draft.endorsedBy(List.of(pick(members.others()), pick(members.others())));
            case 4 -> draft.endorsedBy(List.of(pick(members.others()), members.peer1(), members.peer2()));
            case 5 -> withWrongSignature(draft);
            case 6 -> draft.endorsedBy(List.of());
            case 7, 8, 9, 10, 11 -> draft.endorsedBy(List.of(members.peer2(), members.peer1()));
            default -> draft.endorsedBy(List.of(members.peer1(), members.peer2()));
        };
    }

    /** One endorsement is of something else; a good one of the same peer may follow. */
    private Envelope withWrongSignature(TransactionDraft draft) {
        ByteString response = draft.response();
        ChaincodeEndorsedAction.Builder action = ChaincodeEndorsedAction.newBuilder()
                .setProposalResponsePayload(response)
                .addEndorsements(endorsement(members.peer1(), response, "wrong"))
                .addEndorsements(endorsement(members.peer2(), response, ""));
        if (once(2)) {
            action.addEndorsements(endorsement(members.peer1(), response, ""));
        }
        return draft.submitted(action.build());
    }

    private static Endorsement endorsement(SigningIdentity endorser, ByteString response, String tail) {
        ByteString identity = endorser.serialized();
        return Endorsement.newBuilder()
                .setEndorser(identity)
                .setSignature(endorser.sign(response.concat(identity).concat(ByteString.copyFromUtf8(tail))))
                .build();
    }

    /** Something is wrong with its form, though everybody has signed it. */
    private Envelope malformed(TransactionDraft draft) {
        ByteString garbage = ByteString.copyFromUtf8("garbage");
        switch (random.nextInt(8)) {
            case 0 -> draft.channelHeader().setExtension(garbage);
            case 1 -> draft.channelHeader().clearExtension();
            case 2 -> draft.channelHeader().setTxId("another");
            case 3 -> draft.action().setResults(garbage);
            case 4 -> draft.action().setEvents(garbage);
            case 5 -> draft.action().clearChaincodeId();
            case 6 -> draft.action().getChaincodeIdBuilder().clearVersion();
            default -> draft.action().getChaincodeIdBuilder().setName("nowhere");
        }
        return draft.endorsedBy(List.of(members.peer1(), members.peer2()));
    }
}
