package dev.grapevine.interop.load;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.TransactionScan;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.interop.lab.CertificateIssuer;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.GoRelease;
import dev.grapevine.interop.lab.Organisation;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import dev.grapevine.ledger.state.WorldState;
import dev.grapevine.proto.ChannelId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.ledger.rwset.NsReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.TxReadWriteSet;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;
import org.hyperledger.fabric.protos.peer.Endorsement;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;

/** Invocations with a random change in one of their layers; what lies around that layer is in good order and signed. */
final class MutatedTransactions {
    private static final ChannelId CHANNEL = new ChannelId(FabricNetwork.CHANNEL);
    private static final int NONCE_BYTES = 24;

    private final Members members;
    private final CertificateIssuer authority;
    private final Path user;
    private final Path peer;
    private final Random random;
    private final Mutations mutations;
    private final RandomChanges changes;
    private final DisputedChanges disputed;

    MutatedTransactions(FabricNetwork network, Members members, WorldState state, Random random) {
        Organisation org1 = network.peer0().organisation();
        this.members = members;
        this.authority = CertificateIssuer.of(org1);
        this.user = org1.user("User1").resolve("msp");
        this.peer = org1.peer("peer0").resolve("msp");
        this.random = random;
        this.mutations = new Mutations(random);
        this.changes = new RandomChanges(state, random);
        this.disputed = new DisputedChanges(random);
    }

    /** Leaves out the unusual keys, which were chosen for LevelDB. */
    void keepToUsualKeys() {
        changes.keepToUsualKeys();
    }

    /** Returns a well-formed transaction to which Fabric's releases may give different results. */
    ByteString disputed() {
        SigningIdentity creator = members.creators().get(0);
        if (random.nextInt(5) == 0) {
            creator = new Mutated(
                    creator,
                    SerializedIdentity.newBuilder()
                            .setMspid(creator.mspId().name())
                            .setIdBytes(authority.reissued(user, disputed::withOtherAttributeType))
                            .build()
                            .toByteString());
        }
        String chaincode = RandomTransactions.CHAINCODES.getFirst();
        // Fabric v2.5.17 waits for ever for the metadata of a transaction whose creator it cannot read. v3.1.6 has the
        // fix.
        boolean mayHang = creator instanceof Mutated && GoRelease.given().major() == 2;
        return endorsed(draft(creator, chaincode, mayHang ? disputed.document(chaincode) : disputed.of(chaincode)))
                .toByteString();
    }

    private TransactionDraft draft(SigningIdentity creator, String chaincode, ChaincodeChanges results) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        return new TransactionDraft(
                CHANNEL, chaincode, creator, ByteString.copyFrom(nonce), ChaincodeChanges.together(results));
    }

    /** Some entries of a block; those that cannot be read come last. */
    List<ByteString> next(int count) {
        List<ByteString> entries = new ArrayList<>();
        List<ByteString> illegible = new ArrayList<>();
        while (entries.size() + illegible.size() < count) {
            Envelope mutant = mutant();
            TransactionParts parts = TransactionParts.of(mutant);
            ByteString entry = mutant.toByteString();
            if (parts != TransactionParts.ODD && TransactionScan.isWellFormed(entry)) {
                (parts == TransactionParts.USUAL ? entries : illegible).add(entry);
            }
        }
        entries.addAll(illegible);
        return entries;
    }

    private Envelope mutant() {
        SigningIdentity creator = members.creators().get(0);
        if (random.nextInt(8) == 0) {
            creator = new Mutated(creator, identity(creator, user));
        }
        String chaincode = RandomTransactions.CHAINCODES.get(random.nextInt(RandomTransactions.CHAINCODES.size()));
        TransactionDraft draft = draft(creator, chaincode, changes.of(chaincode));
        try {
            return mutant(draft, creator);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a transaction in good order does not parse", e);
        }
    }

    private Envelope mutant(TransactionDraft draft, SigningIdentity creator) throws InvalidProtocolBufferException {
        switch (random.nextInt(11)) {
            case 0 -> draft.action().setResults(mutations.of(draft.action().getResults()));
            case 1, 2 ->
                draft.action().setResults(withMutatedKeys(draft.action().getResults()));
            case 3 ->
                draft.channelHeader()
                        .setExtension(mutations.of(draft.channelHeader().getExtension()));
            case 4 ->
                draft.action().setEvents(mutations.of(draft.channelHeader().getExtension()));
            case 5 -> {
                return draft.submitted(action(mutations.of(draft.response())).build());
            }
            case 6 -> {
                ProposalResponsePayload response = ProposalResponsePayload.parseFrom(draft.response());
                return draft.submitted(action(response.toBuilder()
                                .setExtension(mutations.of(response.getExtension()))
                                .build()
                                .toByteString())
                        .build());
            }
            case 7 -> {
                return draft.submitted(mutations.of(
                        Payload.parseFrom(endorsed(draft).getPayload()).getData()));
            }
            case 8 -> {
                ByteString payload = mutations.of(endorsed(draft).getPayload());
                return Envelope.newBuilder()
                        .setPayload(payload)
                        .setSignature(creator.sign(payload))
                        .build();
            }
            case 9 -> {
                Envelope whole = endorsed(draft);
                return whole.toBuilder()
                        .setSignature(mutations.of(whole.getSignature()))
                        .build();
            }
            default -> {
                return withMutatedEndorsement(draft);
            }
        }
        return endorsed(draft);
    }

    private Envelope endorsed(TransactionDraft draft) {
        return draft.endorsedBy(List.of(members.peer1(), members.peer2()));
    }

    private ByteString withMutatedKeys(ByteString results) throws InvalidProtocolBufferException {
        TxReadWriteSet.Builder all = TxReadWriteSet.parseFrom(results).toBuilder();
        NsReadWriteSet.Builder namespace = all.getNsRwsetBuilder(0);
        if (namespace.getCollectionHashedRwsetCount() > 0 && random.nextInt(2) == 0) {
            namespace
                    .getCollectionHashedRwsetBuilder(0)
                    .setHashedRwset(
                            mutations.of(namespace.getCollectionHashedRwset(0).getHashedRwset()));
        } else {
            namespace.setRwset(mutations.of(namespace.getRwset()));
        }
        return all.build().toByteString();
    }

    private ChaincodeEndorsedAction.Builder action(ByteString response) {
        return ChaincodeEndorsedAction.newBuilder()
                .setProposalResponsePayload(response)
                .addEndorsements(endorsement(members.peer1(), response))
                .addEndorsements(endorsement(members.peer2(), response));
    }

    private static Endorsement endorsement(SigningIdentity endorser, ByteString response) {
        ByteString identity = endorser.serialized();
        return Endorsement.newBuilder()
                .setEndorser(identity)
                .setSignature(endorser.sign(response.concat(identity)))
                .build();
    }

    private Envelope withMutatedEndorsement(TransactionDraft draft) throws InvalidProtocolBufferException {
        ByteString response = draft.response();
        ChaincodeEndorsedAction.Builder action = action(response);
        if (random.nextInt(3) == 0) {
            Endorsement.Builder first = action.getEndorsementsBuilder(0);
            first.setSignature(mutations.of(first.getSignature()));
        } else {
            SigningIdentity mutated = new Mutated(members.peer1(), identity(members.peer1(), peer));
            action.setEndorsements(0, endorsement(mutated, response));
        }
        return draft.submitted(action.build());
    }

    /** Another form of an identity: its bytes are changed, those of its certificate, or what the authority has signed of that. */
    private ByteString identity(SigningIdentity original, Path folder) {
        try {
            return switch (random.nextInt(5)) {
                case 0 -> mutations.of(original.serialized());
                case 1 -> {
                    SerializedIdentity parsed = SerializedIdentity.parseFrom(original.serialized());
                    yield parsed.toBuilder()
                            .setIdBytes(mutations.of(parsed.getIdBytes()))
                            .build()
                            .toByteString();
                }
                default ->
                    SerializedIdentity.parseFrom(original.serialized()).toBuilder()
                            .setIdBytes(authority.reissued(folder, mutations::of))
                            .build()
                            .toByteString();
            };
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("an identity of the network does not parse", e);
        }
    }

    /** The key of a member with another identity. */
    private record Mutated(SigningIdentity original, ByteString serialized) implements SigningIdentity {
        @Override
        public dev.grapevine.proto.MspId mspId() {
            return original.mspId();
        }

        @Override
        public dev.grapevine.proto.PkiId pkiId() {
            return original.pkiId();
        }

        @Override
        public ByteString sign(ByteString payload) {
            return original.sign(payload);
        }
    }
}
