package dev.grapevine.services.gateway.ordering;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.proto.MspId;
import dev.grapevine.services.gateway.failover.CallTimes;
import dev.grapevine.services.gateway.failover.Connections;
import dev.grapevine.services.gateway.failover.RemoteNode;
import dev.grapevine.services.gateway.failover.VirtualClock;
import dev.grapevine.services.gateway.failover.VirtualNetwork;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.Status.Code;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;
import org.hyperledger.fabric.protos.gateway.SubmitRequest;
import org.hyperledger.fabric.protos.gateway.SubmitResponse;
import org.hyperledger.fabric.protos.orderer.AtomicBroadcastGrpc;
import org.hyperledger.fabric.protos.orderer.BroadcastResponse;

/** A gateway, its siblings and an ordering service in virtual time. Grapevine siblings run the real {@link Ordering}; Go peers and orderers are models. */
final class VirtualOrganisation {
    static final String SELF = "self";
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** How an orderer treats transactions while it responds to health checks. */
    enum Mood {
        ACCEPTS,
        HAS_NO_LEADER,
        ACCEPTS_SILENTLY,
        IGNORES,
        ACCEPTS_AND_BREAKS,
        ADMITS_NO_STREAM
    }

    /** Fabric's default limit of the streams whose transaction an orderer has yet to read. */
    static final int UNREAD_STREAMS = 64;

    /** A copy that an orderer has accepted. */
    record Copy(String sender, String orderer) {}

    /** One client's call, and what has really become of its transaction. */
    static final class Fate {
        final boolean isRepeatable;
        final List<Copy> copies = new ArrayList<>();
        final CompletableFuture<Boolean> committed = new CompletableFuture<>();

        /** The senders, once for each call in which they have not promised that the transaction is unsent. */
        final List<String> mayHaveSent = new ArrayList<>(List.of(SELF));

        Duration deadline;
        Status status;
        Duration took;

        /** The fields that the log would show if the call was slow. */
        String times;

        Fate(boolean isRepeatable) {
            this.isRepeatable = isRepeatable;
        }

        @Override
        public String toString() {
            return "repeatable=%s deadline=%s took=%s %s %s".formatted(isRepeatable, deadline, took, status, copies);
        }
    }

    final VirtualNetwork network;
    final List<String> orderers;
    final List<String> siblings = new ArrayList<>();
    final Map<String, Mood> moods = new HashMap<>();
    final List<Fate> fates = new ArrayList<>();
    final OrderingService service;
    int refusedStreams;
    private final VirtualClock clock;
    private final Ordering gateway;

    VirtualOrganisation(VirtualClock clock, int size, boolean isBft) {
        this.clock = clock;
        this.network = new VirtualNetwork(clock);
        this.orderers =
                IntStream.range(0, size).mapToObj(number -> "orderer" + number).toList();
        this.service = new OrderingService(
                orderers.stream().map(VirtualOrganisation::node).toList(), isBft);
        this.gateway = orderingOf(SELF);
        orderers.forEach(orderer ->
                network.add(orderer, (from, request) -> order(new Copy(from, orderer), fateOf((Envelope) request))));
    }

    private static RemoteNode node(String address) {
        return new RemoteNode(address, address, new MspId("AnyMSP"), List.of());
    }

    private Ordering orderingOf(String peer) {
        Connections connections = network.connectionsOf(peer);
        return new Ordering(new Broadcast(connections, TIMEOUT), connections);
    }

    private Fate fateOf(Envelope transaction) {
        return fates.get(Integer.parseInt(transaction.getPayload().toStringUtf8()));
    }

    /** Makes an orderer take some time to read each transaction, and refuse the streams beyond its limit meanwhile. */
    void readSlowly(String orderer, int millis) {
        int[] unread = {0};
        network.add(orderer, (from, request) -> {
            if (unread[0] == UNREAD_STREAMS) {
                return refuseStream();
            }
            unread[0]++;
            CompletableFuture<Boolean> read = new CompletableFuture<>();
            clock.in(millis, () -> read.complete(true));
            return read.thenCompose(done -> {
                unread[0]--;
                return order(new Copy(from, orderer), fateOf((Envelope) request));
            });
        });
    }

    private CompletableFuture<BroadcastResponse> refuseStream() {
        refusedStreams++;
        return CompletableFuture.failedFuture(Status.RESOURCE_EXHAUSTED
                .withDescription(OrderingFixture.CROWDED)
                .asRuntimeException());
    }

    private CompletableFuture<BroadcastResponse> order(Copy copy, Fate fate) {
        Mood mood = moods.getOrDefault(copy.orderer(), Mood.ACCEPTS);
        boolean isKnown = service.needsQuorum()
                && fate.copies.stream().anyMatch(other -> other.orderer().equals(copy.orderer()));
        if (mood != Mood.HAS_NO_LEADER && mood != Mood.IGNORES && mood != Mood.ADMITS_NO_STREAM) {
            fate.copies.add(copy);
            clock.in(clock.random().nextInt(100, 2500), () -> fate.committed.complete(true));
        }
        return switch (mood) {
            case ACCEPTS ->
                isKnown
                        ? respond(503, fate.committed.isDone() ? OrderingFixture.PROCESSED : OrderingFixture.KNOWN)
                        : respond(200, "");
            case HAS_NO_LEADER -> respond(503, "no leader");
            case ACCEPTS_SILENTLY, IGNORES -> new CompletableFuture<>();
            case ACCEPTS_AND_BREAKS -> refuse(Code.UNAVAILABLE);
            case ADMITS_NO_STREAM -> refuseStream();
        };
    }

    private static CompletableFuture<BroadcastResponse> respond(int status, String info) {
        return CompletableFuture.completedFuture(BroadcastResponse.newBuilder()
                .setStatusValue(status)
                .setInfo(info)
                .build());
    }

    private static <T> CompletableFuture<T> refuse(Code code) {
        return CompletableFuture.failedFuture(code.toStatus().asRuntimeException());
    }

    String addSibling(boolean isGo) {
        String name = (isGo ? "go" : "grapevine") + siblings.size();
        siblings.add(name);
        Ordering ordering = orderingOf(name);
        network.add(name, (from, message) -> {
            SubmitRequest request = (SubmitRequest) message;
            Envelope transaction = request.getPreparedTransaction();
            if (transaction.getSignature().isEmpty()) {
                return isGo
                        ? refuse(Code.INVALID_ARGUMENT)
                        : ordering.reaches(service)
                                .thenCompose(reached -> reached ? accepted() : refuse(Code.FAILED_PRECONDITION));
            }
            fateOf(transaction).mayHaveSent.add(name);
            if (isGo) {
                return service.needsQuorum()
                        ? goToAll(name, transaction)
                        : goInTurn(name, transaction, 0, new ArrayList<>());
            }
            return ordering.order(submitted(request, Optional.empty())).whenComplete((response, failure) -> {
                Metadata trailers = failure == null ? null : Status.trailersFromThrowable(failure);
                if (trailers != null && RelayProtocol.isUnsent(trailers)) {
                    fateOf(transaction).mayHaveSent.remove(name);
                }
            });
        });
        return name;
    }

    int goSiblings() {
        return (int) siblings.stream().filter(name -> name.startsWith("go")).count();
    }

    private static CompletableFuture<SubmitResponse> accepted() {
        return CompletableFuture.completedFuture(SubmitResponse.getDefaultInstance());
    }

    /** Unlike a Go peer, the model repeats no copy that may have arrived, so that every forbidden copy is the gateway's. */
    private CompletableFuture<SubmitResponse> goInTurn(
            String peer, Envelope transaction, int next, List<ErrorDetail> details) {
        if (next == orderers.size()
                || details.stream().anyMatch(detail -> !detail.getMessage().contains("dialing"))) {
            return CompletableFuture.failedFuture(service.failure(details));
        }
        return goTo(peer, orderers.get(next), transaction, details)
                .thenCompose(taken -> taken ? accepted() : goInTurn(peer, transaction, next + 1, details));
    }

    private CompletableFuture<SubmitResponse> goToAll(String peer, Envelope transaction) {
        Tally tally = new Tally(service);
        List<ErrorDetail> details = new ArrayList<>();
        for (String orderer : orderers) {
            CompletableFuture<?> unused =
                    goTo(peer, orderer, transaction, details).thenAccept(taken -> tally.vote(node(orderer), taken));
        }
        return tally.enough()
                .thenCompose(enough -> enough ? accepted() : CompletableFuture.failedFuture(service.failure(details)));
    }

    private CompletableFuture<Boolean> goTo(
            String peer, String orderer, Envelope transaction, List<ErrorDetail> details) {
        CompletableFuture<Boolean> taken = new CompletableFuture<>();
        ClientCall<Envelope, BroadcastResponse> call =
                network.dial(peer, orderer).newCall(AtomicBroadcastGrpc.getBroadcastMethod(), CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(BroadcastResponse response) {
                        taken.complete(response.getStatusValue() == 200
                                || response.getInfo().equals(OrderingFixture.KNOWN));
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        if (!taken.isDone()) {
                            details.add(node(orderer).detail(String.valueOf(status.getDescription())));
                            taken.complete(false);
                        }
                    }
                },
                new Metadata());
        call.sendMessage(transaction);
        return taken;
    }

    private Submitted submitted(SubmitRequest request, Optional<Supplier<CompletableFuture<List<Sibling>>>> relays) {
        Fate fate = fateOf(request.getPreparedTransaction());
        return new Submitted(
                request, service, fate.committed::copy, new SecondCopy(() -> fromLoop(fate.isRepeatable)), relays);
    }

    /** Other events may overtake a query of the event loop. */
    private <T> CompletableFuture<T> fromLoop(T value) {
        return CompletableFuture.supplyAsync(
                () -> value, clock.delayed(Duration.ofMillis(clock.random().nextInt(10)), clock));
    }

    /** @param seconds the client's deadline, or 0 for none */
    Fate submitAt(long millis, int seconds, boolean isRepeatable) {
        ByteString id = ByteString.copyFromUtf8(Integer.toString(fates.size()));
        SubmitRequest request = SubmitRequest.newBuilder()
                .setChannelId("channel")
                .setPreparedTransaction(Envelope.newBuilder().setPayload(id).setSignature(id))
                .build();
        Fate fate = new Fate(isRepeatable);
        fate.deadline = Duration.ofSeconds(seconds);
        fates.add(fate);
        SignedData credential = new SignedData(ByteString.EMPTY, ByteString.EMPTY, ByteString.EMPTY);
        Submitted submitted = submitted(
                request,
                Optional.of(() -> fromLoop(siblings.stream()
                        .map(name -> new Sibling(node(name), credential))
                        .toList())));
        clock.in(millis, () -> {
            long began = clock.nanoTime();
            CallTimes times = new CallTimes(clock);
            CompletableFuture<?> unused = clock.serve(
                            seconds == 0 ? null : clock.deadlineAfter(fate.deadline), () -> order(submitted, times))
                    .whenComplete((response, failure) -> {
                        fate.status = failure == null ? Status.OK : Status.fromThrowable(failure);
                        fate.took = clock.since(began);
                        fate.times = times.describe();
                    });
        });
        return fate;
    }

    private CompletableFuture<SubmitResponse> order(Submitted submitted, CallTimes times) {
        Context timed = times.in(Context.current());
        Context outside = timed.attach();
        try {
            return gateway.order(submitted);
        } finally {
            timed.detach(outside);
        }
    }
}
