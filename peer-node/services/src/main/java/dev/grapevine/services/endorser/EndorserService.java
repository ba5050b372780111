package dev.grapevine.services.endorser;

import dev.grapevine.base.Printable;
import dev.grapevine.base.Shares;
import dev.grapevine.chaincode.endorse.Answer;
import dev.grapevine.chaincode.endorse.ProposalCheck;
import dev.grapevine.chaincode.endorse.Purpose;
import dev.grapevine.chaincode.hosting.ApplicationChaincodes;
import dev.grapevine.chaincode.proposal.ProposalException;
import dev.grapevine.chaincode.proposal.SpooledProposal;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.comm.grpc.admission.CallCharge;
import dev.grapevine.comm.grpc.admission.RequestSpool;
import dev.grapevine.comm.grpc.admission.SpooledFile;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.services.AccessControl;
import dev.grapevine.services.ChannelAdministration;
import dev.grapevine.services.ServedChannels;
import dev.grapevine.services.UnexpectedFailures;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.SignedProposal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code protos.Endorser}: the way to the system chaincodes, and to the chaincodes of applications. */
public final class EndorserService extends EndorserGrpc.EndorserImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(EndorserService.class);

    /**
     * A transaction outlives a call that its client has given up, and no longer counts against the service's limit then. All transactions
     * together may reach this multiple of the limit, and those of one chaincode half of that.
     */
    private static final long OUTLIVING = 4;

    /** The length of a signature that cannot be verified by a digest. */
    private static final int ED25519_BYTES = 64;

    private final ServedChannels channels;
    private final ProposalCheck check;
    private final Map<String, SystemChaincode> system;
    private final ApplicationChaincodes applications;
    private final SigningIdentity self;
    private final EndorserSettings settings;
    private final Shares<String> running;

    /** @param self signs the answers of system chaincodes */
    public EndorserService(
            ServedChannels channels,
            ChannelAdministration administration,
            AccessControl access,
            SigningIdentity self,
            ApplicationChaincodes applications,
            EndorserSettings settings) {
        this.settings = settings;
        this.running = new Shares<>(OUTLIVING * settings.concurrency());
        this.channels = channels;
        this.check = new ProposalCheck(channels, access::checkMember, settings.metrics());
        this.self = self;
        this.applications = applications;
        this.system = Map.of(
                ConfigurationChaincode.NAME, new ConfigurationChaincode(channels, administration, access),
                QueryChaincode.NAME, new QueryChaincode(channels, access),
                LegacyLifecycle.NAME, new LegacyLifecycle(channels, access),
                StateChaincode.NAME, new StateChaincode(channels, access));
    }

    /** Whether a chaincode is part of this peer and can always be invoked. */
    public boolean isBuiltIn(String chaincode) {
        return system.containsKey(chaincode);
    }

    /** Whether a built-in chaincode only reads a channel's ledger, so that another peer can respond in this peer's place. */
    public static boolean readsLedger(String chaincode) {
        return chaincode.equals(QueryChaincode.NAME) || chaincode.equals(StateChaincode.NAME);
    }

    /** The other chaincodes that can be invoked here in a channel. */
    public List<Chaincode> applications(ChannelId channel) {
        return applications.in(channel);
    }

    /** Who signs. */
    public SigningIdentity self() {
        return self;
    }

    @Override
    public void processProposal(SignedProposal signed, StreamObserver<ProposalResponse> client) {
        Optional<SpooledFile> spooled = RequestSpool.current();
        UnpackedProposal proposal;
        try {
            proposal = spooled.isPresent()
                    ? installation(spooled.get())
                    : UnpackedProposal.unpack(signed, check.members()::check);
        } catch (StatusRuntimeException noRoom) {
            client.onError(noRoom);
            return;
        } catch (ProposalException malformed) {
            settings.metrics().received();
            settings.metrics().invalid();
            client.onError(Status.UNKNOWN
                    .withDescription(malformed.getMessage())
                    .withCause(malformed)
                    .asRuntimeException());
            return;
        }
        CompletableFuture<ProposalResponse> unused = process(proposal, Purpose.ENDORSEMENT)
                .whenComplete((response, failure) -> {
                    if (failure == null) {
                        client.onNext(response);
                        client.onCompleted();
                    } else {
                        UnexpectedFailures.log(failure);
                        client.onError(Status.fromThrowable(failure).asRuntimeException());
                    }
                });
    }

    /** @throws StatusRuntimeException if the request would have to be on the heap, for which it is too large */
    private static UnpackedProposal installation(SpooledFile request) {
        Status tooLarge = request.refusal();
        UnpackedProposal proposal;
        try {
            proposal = SpooledProposal.unpack(request).orElseThrow(tooLarge::asRuntimeException);
        } catch (IOException e) {
            throw Status.UNAVAILABLE
                    .withDescription("the request cannot be read from the peer's disk: " + Printable.reason(e))
                    .asRuntimeException();
        }
        if (proposal.signed().getSignature().size() == ED25519_BYTES) {
            throw tooLarge.withDescription(tooLarge.getDescription()
                            + "; a larger package must be signed with an ECDSA key, not Ed25519")
                    .asRuntimeException();
        }
        return proposal;
    }

    /** Answers a proposal; fails with a {@link StatusRuntimeException} where Fabric ends the call with an error. */
    public CompletableFuture<ProposalResponse> process(UnpackedProposal proposal, Purpose purpose) {
        if (!LOG.isDebugEnabled()) {
            return answer(proposal, purpose);
        }
        long begun = System.nanoTime();
        // The messages stay out of the log, because a chaincode may put its arguments into them.
        return answer(proposal, purpose)
                .whenComplete((response, failure) -> LOG.debug(
                        "Proposal answered: channel={} txId={} chaincode={} result={} micros={}",
                        Printable.of(proposal.channel()),
                        Printable.of(proposal.transactionId()),
                        Printable.of(proposal.chaincode()),
                        failure == null
                                ? response.getResponse().getStatus()
                                : Status.fromThrowable(failure).getCode(),
                        (System.nanoTime() - begun) / 1000));
    }

    private CompletableFuture<ProposalResponse> answer(UnpackedProposal proposal, Purpose purpose) {
        if (channels.isAnyRolledBack()) {
            return CompletableFuture.failedFuture(Status.UNKNOWN
                    .withDescription("endorse requests are blocked while ledgers are being rebuilt")
                    .asRuntimeException());
        }
        Optional<String> untimely = settings.timeWindow().flatMap(window -> untimely(proposal, window));
        if (untimely.isPresent()) {
            return CompletableFuture.failedFuture(
                    Status.UNKNOWN.withDescription(untimely.get()).asRuntimeException());
        }
        settings.metrics().received();
        SystemChaincode chaincode = system.get(proposal.chaincode());
        if (chaincode == null) {
            return admit(proposal, purpose);
        }
        try {
            return check.channelAndHeader(proposal)
                    .map(refusal -> CompletableFuture.completedFuture(refusal.unsigned()))
                    .orElseGet(() -> invoke(chaincode, proposal));
        } catch (ProposalException malformed) {
            return CompletableFuture.failedFuture(Status.INVALID_ARGUMENT
                    .withDescription(malformed.getMessage())
                    .asRuntimeException());
        } catch (StatusRuntimeException refusal) {
            return CompletableFuture.failedFuture(refusal);
        }
    }

    /** Fabric's filter {@code TimeWindowCheck}. */
    private static Optional<String> untimely(UnpackedProposal proposal, Duration window) {
        Instant now = Instant.now();
        long seconds = proposal.header().getTimestamp().getSeconds();
        return seconds >= now.minus(window).getEpochSecond()
                        && seconds <= now.plus(window).getEpochSecond()
                ? Optional.empty()
                : Optional.of("request unauthorized due to incorrect timestamp "
                        + Instant.ofEpochSecond(Math.max(0, Math.min(seconds, Instant.MAX.getEpochSecond())))
                        + ", peer time " + now + ", peer.authentication.timewindow " + window.toSeconds() + "s");
    }

    private CompletableFuture<ProposalResponse> admit(UnpackedProposal proposal, Purpose purpose) {
        String chaincode = ProposedChaincode.of(proposal.channel(), proposal.chaincode());
        if (!tryEnter(chaincode)) {
            return CompletableFuture.completedFuture(Answer.refusal("chaincode " + proposal.chaincode()
                            + " is busy: it has too many transactions in flight; try again, or check whether it hangs")
                    .unsigned());
        }
        // The transaction keeps its proposal even if the client gives up.
        Runnable release = CallCharge.holdCurrent();
        return applications.process(proposal, purpose).whenComplete((response, failure) -> {
            release.run();
            leave(chaincode);
        });
    }

    private synchronized boolean tryEnter(String chaincode) {
        boolean hasRoom = running.hasRoomFor(chaincode);
        if (hasRoom) {
            running.enter(chaincode);
        }
        return hasRoom;
    }

    private synchronized void leave(String chaincode) {
        running.leave(chaincode);
    }

    /** As Fabric's peers do, signs what was asked in a channel and has succeeded: clients with an SDK check that of mere queries, too. */
    private CompletableFuture<ProposalResponse> invoke(SystemChaincode chaincode, UnpackedProposal proposal) {
        if (proposal.channel().isEmpty()) {
            // Such a proposal must come from our own organisation, whatever it asks for.
            requireMember(proposal);
        }
        long begun = System.nanoTime();
        return chaincode
                .invoke(proposal)
                .thenApply(response -> {
                    if (response.getStatus() != SystemChaincode.OK
                            && !proposal.channel().isEmpty()) {
                        // The function's policy admits only members, so a successful call needs no second signature
                        // check.
                        requireMember(proposal);
                    }
                    return Answer.ofSystemChaincode(proposal, response);
                })
                .exceptionallyCompose(EndorserService::refusal)
                .thenCompose(answer -> settings.metrics().measure(proposal, answer, answer.signedBy(self), begun));
    }

    /** A read that this ledger refuses is no answer of the chaincode, so gateways ask another peer. */
    private static CompletableFuture<Answer> refusal(Throwable failure) {
        return failure.getCause() instanceof ReadRefusedException refused
                ? CompletableFuture.completedFuture(Answer.unfit(String.valueOf(refused.getMessage())))
                : CompletableFuture.failedFuture(failure);
    }

    private void requireMember(UnpackedProposal proposal) {
        try {
            check.requireMember(proposal);
        } catch (ProposalException e) {
            throw Status.UNKNOWN.withDescription(e.getMessage()).asRuntimeException();
        }
    }
}
