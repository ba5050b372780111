package dev.grapevine.chaincode;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Quota;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.conversation.Invocation;
import dev.grapevine.chaincode.conversation.Protocol;
import dev.grapevine.chaincode.conversation.StreamSettings;
import dev.grapevine.chaincode.definition.ChaincodeCollections.OwnCollection;
import dev.grapevine.chaincode.definition.ChaincodeParameters;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.definition.StoredDefinition;
import dev.grapevine.chaincode.endorse.Answer;
import dev.grapevine.chaincode.endorse.Endorser;
import dev.grapevine.chaincode.endorse.EndorserMetrics;
import dev.grapevine.chaincode.endorse.EndorserPorts;
import dev.grapevine.chaincode.endorse.IndexDeclarations;
import dev.grapevine.chaincode.endorse.InvokableChaincodes;
import dev.grapevine.chaincode.endorse.Purpose;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.install.InstalledPackages;
import dev.grapevine.chaincode.install.Installer;
import dev.grapevine.chaincode.lifecycle.LifecycleChaincode;
import dev.grapevine.chaincode.proposal.Access;
import dev.grapevine.chaincode.proposal.EndorsingChannel;
import dev.grapevine.chaincode.proposal.JoinedChannels;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.chaincode.script.ScriptedShim;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.definition.DefinitionKeys.Field;
import dev.grapevine.ledger.simulator.DocumentState;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.PrivateValues;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.RecordingMeters;
import dev.grapevine.proto.Rejection;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.peer.ChaincodeHeaderExtension;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.ChaincodeInvocationSpec;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.ChaincodeProposalPayload;
import org.hyperledger.fabric.protos.peer.Proposal;
import org.hyperledger.fabric.protos.peer.SignedProposal;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.StateData;

/**
 * The endorser of a peer of Org1 on a state in memory, without threads: the caller speaks for the chaincodes, and says when the peer works
 * and when time is up. Everybody may do everything, unless the test has set a refusal.
 */
public final class OfflineEndorser implements EndorsingChannel, Access, InstalledPackages {
    public static final String CHANNEL = HandmadeChannel.NAME.name();
    private static final ChannelConfig CONFIG = new HandmadeChannel().config();
    /** The peer plans with this timeout, but only the caller lets it expire. */
    private static final Duration TIMEOUT = Duration.ofMillis(30);

    private static final String OWN = "Org1MSP";
    private static final ByteString CALLER = ByteString.copyFromUtf8("a caller");

    /** The messages that the peer has sent to chaincodes after their registration. */
    public final List<ChaincodeMessage> said = new ArrayList<>();

    /** The running timers, the oldest first. */
    public final List<Runnable> deadlines = new ArrayList<>();

    public final RecordingMeters meters = new RecordingMeters();
    public final Quota memory;
    public Optional<Rejection> stranger = Optional.empty();
    public Optional<RuntimeException> readFault = Optional.empty();
    public PrivateValues privateValues = PrivateValues.NONE;
    public Optional<DocumentState> documents = Optional.empty();
    public Optional<RuntimeException> stateFault = Optional.empty();
    public boolean hasRoomForLargeMessages = true;
    public int openMoments;

    private final Map<Space, NavigableMap<ByteString, StateEntry>> state = new HashMap<>();
    private final Map<PackageId, ChaincodeStream> streams = new HashMap<>();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final Endorser endorser;
    private long revision;

    /** @param bytes that all chaincodes together can make the peer hold */
    public OfflineEndorser(long bytes) {
        this(bytes, 0);
    }

    public OfflineEndorser(long bytes, int maxSetSize) {
        memory = Quota.separate(Account.CHAINCODE, bytes);
        JoinedChannels channels = JoinedChannels.of(List.of(this));
        endorser = new Endorser(new EndorserPorts(
                channels,
                this,
                new InvokableChaincodes(OWN, channels, this, false),
                id -> streams.get(id).ready(),
                new IndexDeclarations(OWN, this),
                lifecycle(this),
                new Invocation.Limits(100_000, new OwnCollection(OWN, 0, 0), maxSetSize),
                TIMEOUT,
                over -> {
                    deadlines.add(over);
                    return () -> deadlines.remove(over);
                },
                () -> tasks::add,
                new EndorserMetrics(meters)));
    }

    public LifecycleChaincode lifecycle(Access access) {
        Installer installer =
                new Installer(this, source -> CompletableFuture.completedFuture(null), Duration.ofMinutes(1));
        return new LifecycleChaincode(OWN, Protocol.V3, installer, Map::of, access);
    }

    /** Commits a definition that nobody has approved. */
    public Map<Field, ByteString> define(String name, String plugin) {
        return define(name, plugin, 1);
    }

    private Map<Field, ByteString> define(String name, String plugin, long sequence) {
        Map<Field, ByteString> fields = ChaincodeParameters.of(ApproveChaincodeDefinitionForMyOrgArgs.newBuilder()
                        .setVersion("1")
                        .setEndorsementPlugin(plugin)
                        .build())
                .stored();
        Space definitions = Space.ofPublic(DefinitionKeys.NAMESPACE);
        put(definitions, DefinitionKeys.metadata(name), DefinitionKeys.DEFINITION);
        put(
                definitions,
                DefinitionKeys.sequence(name),
                StateData.newBuilder().setInt64(sequence).build().toByteString());
        fields.forEach((field, value) -> put(definitions, DefinitionKeys.field(name, field), value));
        return fields;
    }

    /** Commits a definition that this organisation has approved with a package. */
    public void commit(String name, String plugin, PackageId id) {
        commit(name, plugin, id, 1);
    }

    public void commit(String name, String plugin, PackageId id, long sequence) {
        String approval = DefinitionKeys.approval(name, sequence);
        define(name, plugin, sequence).forEach((field, value) -> approve(DefinitionKeys.field(approval, field), value));
        approve(DefinitionKeys.metadata(approval), DefinitionKeys.PARAMETERS);
        approve(DefinitionKeys.packageMetadata(approval), DefinitionKeys.LOCAL_PACKAGE);
        approve(DefinitionKeys.packageId(approval), StoredDefinition.stored(id.text()));
    }

    /** Defines, approves, installs and connects a chaincode; gives the stream that takes its messages. */
    public ChaincodeStream deploy(String name, String plugin) {
        return deploy(name, plugin, new ChaincodeStream.Wire() {
            @Override
            public void send(ChaincodeMessage message) {
                said.add(message);
            }

            @Override
            public boolean offerLarge(ChaincodeMessage message) {
                return hasRoomForLargeMessages && said.add(message);
            }

            @Override
            public void close() {
                // There is no connection.
            }
        });
    }

    public ChaincodeStream deploy(String name, String plugin, ChaincodeStream.Wire wire) {
        PackageId id = new PackageId(name + ":00");
        commit(name, plugin, id);
        ChaincodeStream stream = new ChaincodeStream(id, new StreamSettings(Protocol.V3, memory, Meters.NONE), wire);
        stream.receive(ScriptedShim.registration(id.text()));
        said.clear();
        streams.put(id, stream);
        return stream;
    }

    private void approve(ByteString key, ByteString value) {
        put(DefinitionKeys.ofOrganisation(OWN), Sha256.of(key), Sha256.of(value));
    }

    public void put(Space space, ByteString key, ByteString value) {
        keys(space).put(key, new StateEntry(value, ByteString.EMPTY, new Height(1, 0)));
        revision++;
    }

    private NavigableMap<ByteString, StateEntry> keys(Space space) {
        if (readFault.isPresent()) {
            throw readFault.get();
        }
        return state.computeIfAbsent(space, first -> new TreeMap<>(ByteString.unsignedLexicographicalComparator()));
    }

    /** A proposal; its transaction id follows from the chaincode's name. */
    public static SignedProposal proposal(String chaincode, ByteString... arguments) {
        return proposal(chaincode, chaincode, arguments);
    }

    /** A proposal whose transaction id follows from the nonce. */
    public static SignedProposal proposal(String chaincode, String nonce, ByteString... arguments) {
        ChannelHeader header = ChannelHeader.newBuilder()
                .setType(HeaderType.ENDORSER_TRANSACTION_VALUE)
                .setChannelId(CHANNEL)
                .setTxId(transactionId(nonce))
                .setExtension(ChaincodeHeaderExtension.newBuilder()
                        .setChaincodeId(ChaincodeID.newBuilder().setName(chaincode))
                        .build()
                        .toByteString())
                .build();
        SignatureHeader signature = SignatureHeader.newBuilder()
                .setCreator(CALLER)
                .setNonce(ByteString.copyFromUtf8(nonce))
                .build();
        ChaincodeInvocationSpec.Builder invocation = ChaincodeInvocationSpec.newBuilder();
        invocation.getChaincodeSpecBuilder().getInputBuilder().addAllArgs(List.of(arguments));
        Proposal proposal = Proposal.newBuilder()
                .setHeader(Header.newBuilder()
                        .setChannelHeader(header.toByteString())
                        .setSignatureHeader(signature.toByteString())
                        .build()
                        .toByteString())
                .setPayload(ChaincodeProposalPayload.newBuilder()
                        .setInput(invocation.build().toByteString())
                        .build()
                        .toByteString())
                .build();
        return SignedProposal.newBuilder()
                .setProposalBytes(proposal.toByteString())
                .setSignature(CALLER)
                .build();
    }

    private static String transactionId(String nonce) {
        return Hex.of(Sha256.of(ByteString.copyFromUtf8(nonce), CALLER));
    }

    /** A message in the transaction that was proposed to a chaincode. */
    public static ChaincodeMessage message(String proposed, ChaincodeMessage.Type type, MessageLite payload) {
        return ChaincodeMessage.newBuilder()
                .setType(type)
                .setChannelId(CHANNEL)
                .setTxid(transactionId(proposed))
                .setPayload(payload.toByteString())
                .build();
    }

    public CompletableFuture<Answer> propose(SignedProposal proposal) {
        return propose(proposal, Purpose.ENDORSEMENT);
    }

    public CompletableFuture<Answer> propose(SignedProposal proposal, Purpose purpose) {
        CompletableFuture<Answer> answer = endorser.process(UnpackedProposal.unpack(proposal), purpose);
        work();
        return answer;
    }

    /** Lets the peer do all that it has to do. */
    public void work() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }

    /** The tasks that wait for {@link #work}. */
    public int backlog() {
        return tasks.size();
    }

    @Override
    public ChannelConfig config() {
        return CONFIG;
    }

    @Override
    public boolean hasTransaction(ByteString id) {
        return false;
    }

    @Override
    public LedgerMoment moment() {
        if (stateFault.isPresent()) {
            throw stateFault.get();
        }
        openMoments++;
        return new MemoryMoment(this::keys, privateValues, documents, revision, () -> openMoments--);
    }

    @Override
    public Optional<Rejection> checkMember(String channel, SignedData caller) {
        return stranger;
    }

    @Override
    public Optional<Rejection> checkLocalAdmin(SignedData caller) {
        return Optional.empty();
    }

    @Override
    public Optional<Rejection> checkRight(String channel, String resource, ByteString identity) {
        return Optional.empty();
    }

    @Override
    public List<PackageId> ids() {
        return List.copyOf(streams.keySet());
    }

    @Override
    public Optional<ByteString> file(PackageId id) {
        return Optional.empty();
    }

    @Override
    public void add(ChaincodePackage installed) {
        // Installed chaincodes do not run here.
    }
}
