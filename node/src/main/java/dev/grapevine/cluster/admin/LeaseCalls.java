package dev.grapevine.cluster.admin;

import dev.grapevine.data.Scope;
import dev.grapevine.data.lease.Holder;
import dev.grapevine.data.lease.Lease;
import dev.grapevine.data.lease.Lease.Terms;
import dev.grapevine.data.lease.Leasing;
import dev.grapevine.node.NodeRuntime;
import dev.grapevine.node.Subscriptions;
import dev.grapevine.node.data.Leases;
import dev.grapevine.node.data.SharedData;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.admin.LeaseClaim;
import dev.grapevine.proto.admin.LeaseUse;
import dev.grapevine.proto.admin.MemberWord;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.time.Duration;
import java.util.Optional;

/** Leases for administrators. Waits for the node's loop. */
record LeaseCalls(NodeRuntime<?> runtime) {
    /** How soon a caller is told that its lease is lost: before another peer can have the lease. */
    private static final Duration LOOK = Duration.ofMillis(50);

    private static final String LOST = "the lease is lost";

    void use(LeaseUse wanted, ServerCallStreamObserver<MemberWord> client) {
        switch (wanted.getAction()) {
            case SHOW -> {
                holder(wanted).map(this::word).ifPresent(word -> client.onNext(word.build()));
                client.onCompleted();
            }
            case TAKE, HOLD -> take(wanted, client);
            case RELEASE -> release(wanted, client);
            default -> throw new IllegalArgumentException("it says nothing that this node understands");
        }
    }

    private Leases leases(LeaseUse wanted) {
        return new SharedData(runtime, new Subscriptions<>(runtime), Scope.EVERYBODY).leases(wanted.getVotersList());
    }

    private Optional<Holder> holder(LeaseUse wanted) {
        return leases(wanted).holder(wanted.getName()).join();
    }

    private MemberWord.Builder word(Holder holder) {
        String name =
                runtime.ask(parts -> parts.member().names().of(holder.peer())).join();
        return MemberWord.newBuilder().setMember(name).setToken(holder.token());
    }

    private void take(LeaseUse wanted, ServerCallStreamObserver<MemberWord> client) {
        Lease lease = wanted.getClaim().getToken() == 0
                ? leases(wanted)
                        .take(wanted.getName(), Duration.ofMillis(wanted.getDuration()))
                        .join()
                : resume(wanted);
        if (!lease.holds()) {
            client.onNext(holder(wanted)
                    .map(holder -> word(holder).setFault("has it"))
                    .orElseGet(() -> MemberWord.newBuilder()
                            .setFault(wanted.getClaim().getToken() == 0 ? "nobody has got it; try again" : LOST))
                    .build());
            client.onCompleted();
            return;
        }
        PkiId self =
                runtime.ask(parts -> parts.member().discovery().self().pkiId()).join();
        MemberWord.Builder granted = word(new Holder(self, lease.token()));
        if (wanted.getAction() == LeaseUse.Action.TAKE) {
            client.onNext(granted.build());
            client.onCompleted();
        } else if (wanted.hasClaim()) {
            lease.lend();
            client.setOnCancelHandler(lease::leave);
            new Loan(runtime, lease, granted, client).look();
        } else {
            client.setOnCancelHandler(lease::close);
            client.onNext(granted.build());
            watch(lease, client);
        }
    }

    private static Terms terms(LeaseUse wanted) {
        return new Terms(
                Scope.EVERYBODY, wanted.getName(), Duration.ofMillis(wanted.getDuration()), wanted.getVotersList());
    }

    private Lease resume(LeaseUse wanted) {
        LeaseClaim claim = wanted.getClaim();
        return runtime.<Lease>begin((parts, done) -> parts.member()
                        .data()
                        .leases()
                        .resume(terms(wanted), claim.getNumber(), claim.getToken(), done::complete))
                .join();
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
                client.onError(
                        Status.UNAVAILABLE.withDescription("this node stops").asException());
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
        boolean released = runtime.ask(parts -> {
                    Leasing leases = parts.member().data().leases();
                    if (wanted.hasClaim()) {
                        leases.release(terms(wanted), claim.getNumber(), claim.getToken());
                        return true;
                    }
                    return leases.release(Scope.EVERYBODY, wanted.getName());
                })
                .join();
        if (released) {
            client.onCompleted();
        } else {
            client.onError(Status.NOT_FOUND
                    .withDescription("this node does not have the lease '" + wanted.getName() + "'")
                    .asException());
        }
    }
}
