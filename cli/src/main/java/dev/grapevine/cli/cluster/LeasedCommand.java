package dev.grapevine.cli.cluster;

import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.ScopeOption;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.proto.admin.LeaseClaim;
import dev.grapevine.proto.admin.LeaseUse;
import dev.grapevine.proto.admin.MemberUse;
import dev.grapevine.proto.admin.MemberWord;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs a command while a node has a lease for it. The node may be away for a while, as when it takes new certificates: the command runs on as long as the lease
 * is sure to last.
 */
final class LeasedCommand {
    private static final Duration BETWEEN_CALLS = Duration.ofMillis(200);
    /** For giving the lease back when this process is told to end. */
    private static final long LAST_WORD_SECONDS = 5;

    private final ConnectionOptions node;
    private final ScopeOption scope;
    private final LeaseUse wanted;
    private final List<String> command;
    private final CompletableFuture<Void> over = new CompletableFuture<>();
    private volatile @Nullable GuardedJob job;
    private volatile LeaseClaim claim = LeaseClaim.getDefaultInstance();
    /** When the lease may be somebody else's, unless the node says more; by {@link System#nanoTime}. */
    private volatile long end;

    LeasedCommand(ConnectionOptions node, ScopeOption scope, LeaseUse wanted, List<String> command) {
        this.node = node;
        this.scope = scope;
        this.wanted = wanted;
        this.command = command;
    }

    /** The exit code of the command; empty if it was not run since somebody else has the lease. */
    OptionalInt run() {
        try {
            hold();
            GuardedJob started = job;
            if (started == null) {
                return OptionalInt.empty();
            }
            while (!started.endsWithin(BETWEEN_CALLS)) {
                hold();
            }
            return OptionalInt.of(started.ended().join());
        } finally {
            release();
            over.complete(null);
        }
    }

    /** Returns when the command has ended, or the call to the node. */
    private void hold() {
        try (Connection connection = node.open(node.address())) {
            endWith(job, connection);
            new AdminClient(connection).useMembers(scope, use(LeaseUse.Action.HOLD), word -> hear(word, connection));
        } catch (CommandFailure failure) {
            if (job == null) {
                throw failure;
            }
            if (claim.getToken() == 0) {
                lose(String.valueOf(failure.getMessage()));
            }
        }
    }

    private static void endWith(@Nullable GuardedJob running, Connection connection) {
        if (running != null) {
            CompletableFuture<Void> unused = running.ended().thenRun(connection::close);
        }
    }

    private MemberUse.Builder use(LeaseUse.Action action) {
        return MemberUse.newBuilder()
                .setLease(wanted.toBuilder().setAction(action).setClaim(claim));
    }

    private void hear(MemberWord word, Connection connection) {
        if (!word.getFault().isEmpty()) {
            lose(LeaseCommand.refusal(word));
            return;
        }
        claim = word.getClaim();
        if (claim.getToken() != 0) {
            end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(claim.getTimeLeft());
            CompletableFuture.delayedExecutor(claim.getTimeLeft(), TimeUnit.MILLISECONDS, GuardedJob::inBackground)
                    .execute(this::loseIfOver);
        }
        if (job == null) {
            GuardedJob started = new GuardedJob(command, word.getToken(), this::remark);
            job = started;
            endWith(started, connection);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> end(started), "shutdown"));
        }
    }

    /** The lease is given back when everything has ended. */
    private void end(GuardedJob running) {
        running.terminate();
        over.completeOnTimeout(null, LAST_WORD_SECONDS, TimeUnit.SECONDS).join();
    }

    private void loseIfOver() {
        if (System.nanoTime() - end >= 0) {
            lose("the node was unreachable for too long");
        }
    }

    private void lose(String why) {
        GuardedJob running = job;
        if (running == null) {
            remark(why);
        } else if (!running.ended().isDone()) {
            remark("killed the command: " + why);
            running.kill();
        }
    }

    private void remark(String text) {
        node.output().remark("grapevine: " + text);
    }

    private void release() {
        if (claim.getToken() == 0) {
            return;
        }
        try (Connection connection = node.open(node.address())) {
            new AdminClient(connection).useMembers(scope, use(LeaseUse.Action.RELEASE), word -> {});
        } catch (CommandFailure unreachable) {
            remark("the lease could not be released; others can take it after " + wanted.getDuration() / 1_000 + " s: "
                    + unreachable.getMessage());
        }
    }
}
