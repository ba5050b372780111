package dev.grapevine.chaincode.hosting;

import com.google.common.util.concurrent.MoreExecutors;
import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.base.time.Completions;
import dev.grapevine.base.time.Timeouts;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.conversation.Protocol;
import dev.grapevine.chaincode.definition.ChaincodeListing;
import dev.grapevine.chaincode.definition.InvokableChaincode;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.endorse.Answer;
import dev.grapevine.chaincode.endorse.Endorser;
import dev.grapevine.chaincode.endorse.EndorserPorts;
import dev.grapevine.chaincode.endorse.IndexDeclarations;
import dev.grapevine.chaincode.endorse.InvokableChaincodes;
import dev.grapevine.chaincode.endorse.Purpose;
import dev.grapevine.chaincode.install.Installer;
import dev.grapevine.chaincode.install.PackageFolder;
import dev.grapevine.chaincode.launch.LaunchStatus;
import dev.grapevine.chaincode.lifecycle.LifecycleChaincode;
import dev.grapevine.chaincode.proposal.Access;
import dev.grapevine.chaincode.proposal.EndorsingChannel;
import dev.grapevine.chaincode.proposal.JoinedChannels;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.comm.grpc.admission.CallCharge;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.admin.ChaincodeStatus;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The chaincodes that run on a peer: its packages, their launches, and the endorser. Safe from any thread. */
public final class HostedChaincodes implements ApplicationChaincodes, AutoCloseable {
    /** How often to call {@link #review}. */
    public static final Duration REVIEW = Duration.ofSeconds(5);

    private static final Logger log = LoggerFactory.getLogger(HostedChaincodes.class);

    /** How long a proposal keeps a thread while others may be waiting for one. */
    private static final Duration TURN = Duration.ofMillis(10);

    /** Every peer of Fabric announces {@code _lifecycle} so. */
    private static final Chaincode LIFECYCLE = Chaincode.newBuilder()
            .setName(DefinitionKeys.LIFECYCLE)
            .setVersion("1")
            .build();

    private final ChaincodeHost host;
    private final JoinedChannels channels;
    private final InvokableChaincodes invokable;
    private final ChaincodeRuntime runtime;
    private final IndexDeclarations indexes;
    private final Endorser endorser;
    private final Executor reviews;

    /** Touched by {@link #reviews} only. */
    private final Map<EndorsingChannel, List<Chaincode>> announced = new HashMap<>();

    private volatile boolean launching;

    public HostedChaincodes(ChaincodeHost host, JoinedChannels channels, Access access) throws IOException {
        this.host = host;
        this.channels = channels;
        this.reviews = MoreExecutors.newSequentialExecutor(host.threads().services());
        String mspId = host.self().mspId().name();
        PackageFolder packages =
                new PackageFolder(host.storage().resolve("lifecycle").resolve("chaincodes"), this::review);
        invokable = new InvokableChaincodes(
                mspId, channels, packages, host.launch().server().devMode());
        runtime = new ChaincodeRuntime(host, packages);
        indexes = new IndexDeclarations(mspId, packages, runtime::databaseFiles, runtime::releasedFiles);
        endorser = new Endorser(new EndorserPorts(
                channels,
                access,
                invokable,
                runtime,
                indexes,
                new LifecycleChaincode(mspId, Protocol.V3, runtime.installer(), invokable, access),
                host.limits(),
                host.timeouts().execute(),
                this::deadline,
                () -> new Lane(host.threads().services(), TURN),
                host.metrics()));
    }

    /** A timer that is stopped leaves the queue at once, and with it the transaction that it refers to. */
    private Runnable deadline(Runnable over) {
        return Timeouts.after(host.timeouts().execute(), over);
    }

    @Override
    public List<Chaincode> in(ChannelId channel) {
        return announcement(invokable(channel).stream());
    }

    private List<InvokableChaincode> invokable(ChannelId channel) {
        return channels.find(channel).map(invokable::in).orElse(List.of());
    }

    /** Chaincodes as state info has them: each with its sequence as version, then {@code _lifecycle}. */
    private static List<Chaincode> announcement(Stream<InvokableChaincode> chaincodes) {
        Stream<Chaincode> named = chaincodes.map(chaincode -> Chaincode.newBuilder()
                .setName(chaincode.name())
                .setVersion(Long.toString(chaincode.sequence()))
                .build());
        return Stream.concat(named, Stream.of(LIFECYCLE)).toList();
    }

    @Override
    public CompletableFuture<ProposalResponse> process(UnpackedProposal proposal, Purpose purpose) {
        long begun = System.nanoTime();
        LongPredicate hasRoom = CallCharge.forResult();
        return endorser.process(proposal, purpose)
                .thenCompose(answer -> respond(
                                charged(explain(answer, proposal), purpose, hasRoom), proposal, purpose, begun)
                        .whenComplete(HostedChaincodes::logFailure))
                .exceptionally(HostedChaincodes::refuse);
    }

    private CompletableFuture<ProposalResponse> respond(
            Answer answer, UnpackedProposal proposal, Purpose purpose, long begun) {
        CompletableFuture<ProposalResponse> response = purpose == Purpose.EVALUATION
                ? CompletableFuture.completedFuture(answer.unsigned())
                : distribute(answer, proposal).thenCompose(given -> given.signedBy(host.self()));
        // Anybody can name a channel that does not exist, and so must not create a series.
        return proposal.channel().isEmpty() || channels.find(proposal.channel()).isPresent()
                ? host.metrics().measure(proposal, answer, response, begun)
                : response;
    }

    /** An endorsement with private data waits for other peers, when its simulation no longer pays for it. */
    private static Answer charged(Answer answer, Purpose purpose, LongPredicate hasRoom) {
        if (purpose == Purpose.EVALUATION || answer.privateData().isEmpty()) {
            return answer;
        }
        long bytes = answer.response().getSerializedSize()
                + answer.payload().map(ByteString::size).orElse(0)
                + answer.privateData().stream()
                        .mapToLong(set -> set.writes().size())
                        .sum();
        return hasRoom.test(bytes) ? answer : Answer.refusal("too many large endorsements: " + CallCharge.NO_ROOM);
    }

    /** Fabric's words name neither the chaincode nor a remedy. They stay at the end, where gateways and scripts look for them. */
    private static Answer explain(Answer answer, UnpackedProposal proposal) {
        String said = answer.isOfChaincode() ? "" : answer.response().getMessage();
        if (said.endsWith(ChaincodeStream.TERMINATED)) {
            return Answer.refusal("chaincode " + proposal.chaincode()
                    + " disconnected in the middle of the transaction; see its log and the peer's: " + said);
        }
        return said.endsWith(ChaincodeStream.TIMEOUT)
                ? Answer.refusal("chaincode " + proposal.chaincode()
                        + " has not answered within chaincode.executetimeout; see its log, and restart it if it hangs: "
                        + said)
                : answer;
    }

    /** Private data of a transaction that gets no endorsement is of no use to anybody. */
    private CompletableFuture<Answer> distribute(Answer answer, UnpackedProposal proposal) {
        if (!answer.endorsed() || answer.privateData().isEmpty()) {
            return CompletableFuture.completedFuture(answer);
        }
        // The distribution ends on the node's loop, which is not to sign.
        return CompletableFuture.completedFuture(answer.privateData())
                .thenCompose(data -> host.privateData().distribute(new ChannelId(proposal.channel()), data))
                .handleAsync(
                        (done, failure) -> failure == null
                                ? answer
                                : Answer.refusal("error in simulation: failed to distribute private collection, txID "
                                        + proposal.transactionId() + ", channel " + proposal.channel() + ": "
                                        + EndorsementException.text(failure)),
                        host.threads().services());
    }

    private static void logFailure(@Nullable ProposalResponse response, @Nullable Throwable failure) {
        if (failure != null && !(failure.getCause() instanceof StatusRuntimeException)) {
            log.error("Cannot complete an endorsement", failure);
        }
    }

    private static ProposalResponse refuse(Throwable failure) {
        Throwable cause = Completions.cause(failure);
        if (cause instanceof StatusRuntimeException unavailable) {
            throw unavailable;
        }
        throw Status.UNKNOWN.withDescription(EndorsementException.text(failure)).asRuntimeException();
    }

    /**
     * Lets reviews build and launch chaincode. Call it when the peer has started: a process that is told to exit during a long start does not
     * wait for the start, and would leave its chaincodes running.
     */
    public void begin() {
        launching = true;
        review();
    }

    /** Follows the definitions and approvals in a block that a channel has validated. */
    public void validated(ChannelId channel, ValidatedBlock block) {
        if (block.updates().spaces().keySet().stream()
                .anyMatch(space -> space.namespace().equals(DefinitionKeys.NAMESPACE))) {
            block.updates().of(Space.ofPublic(DefinitionKeys.NAMESPACE)).keySet().stream()
                    .flatMap(key -> DefinitionKeys.nameInSequence(key).stream())
                    .forEach(name -> log.info(
                            "Committed a chaincode definition: channel={} name={} block={}",
                            channel,
                            Printable.of(name.toStringUtf8()),
                            block.number()));
            review();
        }
    }

    /**
     * Launches the chaincodes that can be invoked, and announces them where the list has changed; a list that an application has announced by
     * itself stands until then. A package that cannot be built is not announced, since it would attract proposals in vain. Returns at once.
     */
    public void review() {
        reviews.execute(() -> {
            Collection<? extends EndorsingChannel> open = channels.all();
            announced.keySet().retainAll(Set.copyOf(open));
            Set<PackageId> used = new HashSet<>();
            for (EndorsingChannel channel : open) {
                List<InvokableChaincode> chaincodes = invokable.in(channel);
                chaincodes.forEach(chaincode -> used.add(chaincode.packageId()));
                if (launching && !chaincodes.isEmpty()) {
                    declareIndexes(channel, chaincodes);
                }
                List<Chaincode> here = announcement(chaincodes.stream()
                        .filter(chaincode ->
                                !runtime.status(chaincode.packageId()).buildFailed()));
                if (!here.equals(announced.put(channel, here))) {
                    host.announcer().announce(new ChannelId(channel.name()), here);
                }
            }
            if (launching) {
                runtime.keep(used);
            }
        });
    }

    /** Has the indexes built before the first query needs them. A failure here is met again by the chaincode's next transaction. */
    private void declareIndexes(EndorsingChannel channel, List<InvokableChaincode> chaincodes) {
        try (LedgerMoment state = channel.moment()) {
            // The list must be of this very state, or an older package could replace the indexes of a newer one.
            if (chaincodes.equals(invokable.in(channel)) && state.revision().equals(channel.revision())) {
                for (InvokableChaincode chaincode : chaincodes) {
                    CompletableFuture<Boolean> unused = indexes.declare(channel.name(), chaincode, state);
                }
            }
        } catch (NoStateException | EndorsementException noState) {
            log.debug("Indexes are not declared yet: channel={}", channel.name(), noState);
        }
    }

    public Installer installer() {
        return runtime.installer();
    }

    /** Returns a channel's definitions, by their approvals and packages. */
    public ChaincodeListing listing(ChannelId channel) {
        return channels.find(channel).map(invokable::listing).orElse(ChaincodeListing.EMPTY);
    }

    /** The states of the chaincodes that can be invoked in a channel. */
    public List<ChaincodeStatus> statuses(ChannelId channel) {
        return invokable(channel).stream()
                .map(chaincode -> {
                    LaunchStatus status = runtime.status(chaincode.packageId());
                    return ChaincodeStatus.newBuilder()
                            .setName(chaincode.name())
                            .setPackageId(chaincode.packageId().text())
                            .setConnected(status.phase() == LaunchStatus.Phase.RUNNING)
                            .setPhase(status.phase().word())
                            .setFault(status.failure())
                            .addAllInvalidIndexes(indexes.errors(chaincode.packageId()))
                            .build();
                })
                .toList();
    }

    @Override
    public void close() {
        runtime.close();
    }
}
