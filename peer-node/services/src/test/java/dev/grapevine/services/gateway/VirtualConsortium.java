package dev.grapevine.services.gateway;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.chaincode.endorse.Purpose;
import dev.grapevine.chaincode.hosting.ApplicationChaincodes;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.RecordedLedger;
import dev.grapevine.services.ScriptedPeer;
import dev.grapevine.services.TestProposal;
import dev.grapevine.services.endorser.EndorserService;
import dev.grapevine.services.gateway.failover.Connections;
import dev.grapevine.services.gateway.failover.VirtualClock;
import dev.grapevine.services.gateway.failover.VirtualNetwork;
import dev.grapevine.services.gateway.failover.VirtualNetwork.Link;
import dev.grapevine.services.gateway.ordering.Submissions;
import dev.grapevine.services.plan.EndorsementPlan;
import dev.grapevine.services.plan.ModelledPolicies;
import io.grpc.Status;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.gateway.EndorseRequest;
import org.hyperledger.fabric.protos.gateway.EndorseResponse;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.hyperledger.fabric.protos.peer.ProposalResponse;

/** A gateway and its endorsers in virtual time. The recorded channel has two MSPs, so only the policies tell the foreign organisations apart. */
final class VirtualConsortium implements ApplicationChaincodes {
    static final String SELF = "org0.peer0:7051";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Chaincode CHAINCODE =
            Chaincode.newBuilder().setName("kvstore").build();

    enum Fault {
        HANGS,
        FAILS,
        FAILS_SLOWLY,
        OVERLOADED,
        REFUSES_CONNECTIONS,
        DROPS_PACKETS
    }

    /** @param asked the peers that got the proposal before the response */
    record Ending(Status status, List<String> endorsers, Duration took, List<String> asked) {}

    final List<String> peers = new ArrayList<>();
    final Map<String, Fault> faults = new TreeMap<>();

    /** The peers that have got a proposal, including probes. */
    final List<String> asked = new ArrayList<>();

    final List<String> slowCalls = new ArrayList<>();
    final Connections connections;

    private final VirtualClock clock;
    private final SlowCalls watch;
    private final VirtualNetwork network;
    private final Endorsements endorsements;
    private Verdict<EndorsementPlan> plan;

    /** @param sizes the number of peers of each organisation, the gateway's first */
    VirtualConsortium(RecordedLedger ledger, VirtualClock clock, ModelledPolicies policies, List<Integer> sizes) {
        this.clock = clock;
        this.watch = new SlowCalls(clock, slowCalls::add);
        this.network = new VirtualNetwork(clock);
        ScriptedPeer gossip = new ScriptedPeer();
        for (int organisation = 0; organisation < sizes.size(); organisation++) {
            for (int number = 0; number < sizes.get(organisation); number++) {
                String address = "org" + organisation + ".peer" + number + ":7051";
                peers.add(address);
                if (!address.equals(SELF)) {
                    network.add(address, (from, request) -> respond(address));
                    gossip.inChannel.add(ScriptedPeer.visible(
                            address, organisation == 0 ? TestGateway.ORG1 : TestGateway.ORG2, 1, CHAINCODE));
                }
            }
        }
        SigningIdentity self = ModelledCrypto.identity(TestGateway.ORG1, "self");
        connections = network.connectionsOf(SELF);
        // The local endorser's timeout is on the system's clock, so the scripted chaincode has its own.
        LocalEndorser own = LocalEndorser.of(
                new EndorserService(ledger.channels, gossip, gossip, self, this, ScriptedPeer.ENDORSER),
                SELF,
                Duration.ofDays(1));
        ProposalCalls calls = new ProposalCalls(new RemoteCalls(connections), own, TIMEOUT, clock);
        Clock still = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);
        PlanCache plans = new PlanCache((channel, visible, interest) -> {
            if (plan == null) {
                plan = policies.plan(visible);
            }
            return plan;
        });
        EndorserDirectory directory = new EndorserDirectory(gossip, own, connections, still, peer -> {});
        endorsements = new Endorsements(
                new ProposalGate(ledger.channels),
                directory,
                plans,
                calls,
                new EndorserHealth(calls),
                new Submissions(ledger.channels, gossip, self, connections, TIMEOUT, List.of(), ordered -> {}),
                new OutageWait(gossip, clock, clock),
                new SiblingGateways(directory, calls.calls(), own, clock),
                own.node(),
                clock);
    }

    void inject(String peer, Fault fault) {
        faults.put(peer, fault);
        network.set(
                SELF,
                peer,
                switch (fault) {
                    case REFUSES_CONNECTIONS -> Link.REFUSES;
                    case DROPS_PACKETS -> Link.DROPS;
                    default -> Link.UP;
                });
    }

    void heal() {
        faults.keySet().forEach(peer -> network.set(SELF, peer, Link.UP));
        faults.clear();
    }

    private CompletableFuture<ProposalResponse> respond(String peer) {
        asked.add(peer);
        Fault fault = faults.get(peer);
        if (fault == null) {
            return after(20, TestGateway.success("done", peer));
        }
        return switch (fault) {
            case HANGS, DROPS_PACKETS -> after(TIMEOUT.toMillis(), TestGateway.failure(500, "timeout expired", ""));
            case FAILS, REFUSES_CONNECTIONS -> after(1, TestGateway.failure(500, "the chaincode is down", ""));
            case FAILS_SLOWLY -> after(3000, TestGateway.failure(500, "the chaincode did not start", ""));
            case OVERLOADED ->
                CompletableFuture.failedFuture(
                        Status.RESOURCE_EXHAUSTED.withDescription("no room").asRuntimeException());
        };
    }

    private CompletableFuture<ProposalResponse> after(long millis, ProposalResponse response) {
        return CompletableFuture.supplyAsync(() -> response, clock.delayed(Duration.ofMillis(millis), clock));
    }

    @Override
    public List<Chaincode> in(ChannelId channel) {
        return List.of(CHAINCODE);
    }

    @Override
    public CompletableFuture<ProposalResponse> process(UnpackedProposal proposal, Purpose purpose) {
        return respond(SELF);
    }

    Ending endorse(Duration deadline, boolean withTransientData) {
        TestProposal proposal = new TestProposal("a writer", "kvstore", List.of(ByteString.copyFromUtf8("put")));
        proposal.channel.setChannelId(TestGateway.CHANNEL.name());
        EndorseRequest request = EndorseRequest.newBuilder()
                .setProposedTransaction((withTransientData ? proposal.withTransientData() : proposal).signed())
                .build();
        long began = clock.nanoTime();
        int before = asked.size();
        CompletableFuture<EndorseResponse> call = clock.serve(
                clock.deadlineAfter(deadline), () -> watch.watch("Endorse", () -> endorsements.endorse(request)));
        Status status = clock.time.runUntil(call::isDone, deadline)
                ? call.handle((response, failure) -> failure == null ? Status.OK : Status.fromThrowable(failure))
                        .join()
                : Status.DEADLINE_EXCEEDED;
        Ending ending = new Ending(
                status,
                status.isOk() ? endorsers(call.join()) : List.of(),
                clock.since(began),
                List.copyOf(asked.subList(before, asked.size())));
        clock.time.runFor(Duration.ofMillis(500));
        return ending;
    }

    private static List<String> endorsers(EndorseResponse response) {
        try {
            return EndorseTest.action(response.getPreparedTransaction()).getAction().getEndorsementsList().stream()
                    .map(endorsement -> endorsement.getEndorser().toStringUtf8())
                    .toList();
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError("the prepared transaction does not parse", e);
        }
    }
}
