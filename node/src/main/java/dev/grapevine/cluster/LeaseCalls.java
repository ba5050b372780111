package dev.grapevine.cluster;

import dev.grapevine.data.Scope;
import dev.grapevine.data.lease.Holder;
import dev.grapevine.data.lease.Lease;
import dev.grapevine.data.lease.Lease.Terms;
import dev.grapevine.data.lease.Leasing;
import dev.grapevine.node.Member;
import dev.grapevine.node.NodeRuntime;
import dev.grapevine.node.Subscriptions;
import dev.grapevine.node.data.Leases;
import dev.grapevine.node.data.SharedData;
import dev.grapevine.node.server.LaterResponses;
import dev.grapevine.proto.admin.LeaseClaim;
import dev.grapevine.proto.admin.LeaseUse;
import dev.grapevine.proto.admin.MemberWord;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Leases for administrators. */
record LeaseCalls(NodeRuntime<?> runtime, Scope scope) {
    /** How soon a caller is told that its lease is lost: before another peer can have the lease. */
    private static final Duration LOOK = Duration.ofMillis(50);

    private static final String LOST = "the lease is lost";

    void use(LeaseUse wanted, ServerCallStreamObserver<MemberWord> client) {
        switch (wanted.getAction()) {
            case SHOW ->
                LaterResponses.after(client, holder(wanted), holder -> {
                    holder.ifPresent(word -> client.onNext(word.build()));
                    client.onCompleted();
                });
            case TAKE, HOLD -> take(wanted, client);
            case RELEASE -> release(wanted, client);
            default -> throw new IllegalArgumentException("this node does not support the requested operation");
        }
    }

    private Leases leases(LeaseUse wanted) {
        return new SharedData(runtime, new Subscriptions<>(runtime), scope).leases(wanted.getVotersList());
    }

    private CompletableFuture<Optional<MemberWord.Builder>> holder(LeaseUse wanted) {
        return leases(wanted)
                .holder(wanted.getName())
                .thenCompose(holder -> runtime.ask(parts -> holder.map(found -> word(parts.member(), found))));
    }

    private static MemberWord.Builder word(Member member, Holder holder) {
        return MemberWord.newBuilder()
                .setMember(member.names().of(holder.peer()))
                .setToken(holder.token());
    }

    private void take(LeaseUse wanted, ServerCallStreamObserver<MemberWord> client) {
        CompletableFuture<Lease> taken = wanted.getClaim().getToken() == 0
                ? leases(wanted).take(wanted.getName(), Duration.ofMillis(wanted.getDuration()))
                : resume(wanted);
        if (wanted.getAction() == LeaseUse.Action.HOLD) {
            // gRPC takes a handler only before the call's method returns, when the lease is not here yet.
            client.setOnCancelHandler(() -> {
                CompletableFuture<Void> unused = taken.thenAccept(wanted.hasClaim() ? Lease::leave : Lease::close);
            });
        }
        LaterResponses.after(client, taken, lease -> {
            if (lease.holds()) {
                LaterResponses.after(
                        client,
                        runtime.ask(parts -> word(
                                parts.member(),
                                new Holder(parts.member().membership().self().pkiId(), lease.token()))),
                        granted -> grant(wanted, lease, granted, client));
            } else {
                LaterResponses.send(client, holder(wanted).thenApply(holder -> refusal(wanted, lease, holder)));
            }
        });
    }

    private static MemberWord refusal(LeaseUse wanted, Lease lease, Optional<MemberWord.Builder> holder) {
        return holder.map(word -> word.setFault("has it"))
                .orElseGet(() -> MemberWord.newBuilder()
                        .setFault(
                                wanted.getClaim().getToken() == 0
                                        ? "no member got a majority for the lease; try again"
                                                + lease.reason()
                                                        .map(why -> " (" + why.detail() + ")")
                                                        .orElse("")
                                        : LOST))
                .build();
    }

    private void grant(
            LeaseUse wanted, Lease lease, MemberWord.Builder granted, ServerCallStreamObserver<MemberWord> client) {
        if (wanted.getAction() == LeaseUse.Action.TAKE) {
            client.onNext(granted.build());
            client.onCompleted();
        } else if (wanted.hasClaim()) {
            lease.lend();
            new Loan(runtime, lease, granted, client).look();
        } else {
            client.onNext(granted.build());
            watch(lease, client);
        }
    }

    private Terms terms(LeaseUse wanted) {
        return new Terms(scope, wanted.getName(), Duration.ofMillis(wanted.getDuration()), wanted.getVotersList());
    }

    private CompletableFuture<Lease> resume(LeaseUse wanted) {
        LeaseClaim claim = wanted.getClaim();
        return runtime.<Lease>begin((parts, done) -> parts.member()
                .data()
                .leases()
                .resume(terms(wanted), claim.getNumber(), claim.getToken(), done::complete));
    }

    private void watch(Lease lease, ServerCallStreamObserver<MemberWord> client) {
        if (lease.holds()) {
            runtime.loop().schedule(LOOK, () -> watch(lease, client));
        } else if (!client.isCancelled()) {
            client.onError(Status.ABORTED.withDescription(LOST).asException());
        }
    }

    /** A lease whose holder can go on without this node until the time is over that it was told last. */
    private static final class Loan {
        private final NodeRuntime<?> runtime;
        private final Lease lease;
        private final MemberWord.Builder word;
        private final ServerCallStreamObserver<MemberWord> client;
        private Duration left = Duration.ZERO;

        Loan(
                NodeRuntime<?> runtime,
                Lease lease,
                MemberWord.Builder word,
                ServerCallStreamObserver<MemberWord> client) {
            this.runtime = runtime;
            this.lease = lease;
            this.word = word;
            this.client = client;
        }

        void look() {
            if (client.isCancelled()) {
                lease.leave();
                return;
            }
            if (!runtime.isRunning()) {
                client.onError(Status.UNAVAILABLE
                        .withDescription("this node is shutting down")
                        .asException());
                return;
            }
            Duration now = lease.timeLeft();
            if (now.isZero()) {
                client.onNext(MemberWord.newBuilder().setFault(LOST).build());
                client.onCompleted();
                return;
            }
            if (now.compareTo(left) > 0) {
                client.onNext(word.setClaim(LeaseClaim.newBuilder()
                                .setNumber(lease.claimNumber())
                                .setToken(lease.token())
                                .setTimeLeft(now.toMillis()))
                        .build());
            }
            left = now;
            runtime.loop().schedule(LOOK, this::look);
        }
    }

    private void release(LeaseUse wanted, ServerCallStreamObserver<MemberWord> client) {
        LeaseClaim claim = wanted.getClaim();
        CompletableFuture<Boolean> released = runtime.ask(parts -> {
            Leasing leases = parts.member().data().leases();
            if (wanted.hasClaim()) {
                leases.release(terms(wanted), claim.getNumber(), claim.getToken());
                return true;
            }
            return leases.release(scope, wanted.getName());
        });
        LaterResponses.after(client, released, wasHeld -> {
            if (wasHeld) {
                client.onCompleted();
            } else {
                client.onError(Status.NOT_FOUND
                        .withDescription("this node does not hold the lease '" + wanted.getName() + "'")
                        .asException());
            }
        });
    }
}
