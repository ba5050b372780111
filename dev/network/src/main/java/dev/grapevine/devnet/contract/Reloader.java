package dev.grapevine.devnet.contract;

import com.google.common.collect.Comparators;
import dev.grapevine.base.Printable;
import dev.grapevine.devnet.build.SourceFiles;
import dev.grapevine.devnet.support.Outcomes;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** Reloads a contract whenever its sources change, until its thread is interrupted. */
record Reloader(RunningContract contract, SourceFiles sources, Contracts.Deployer deployer) implements Runnable {
    private static final Duration POLL = Duration.ofMillis(100);

    /** An editor or a checkout writes several files within this time. */
    private static final Duration QUIET = Duration.ofMillis(30);

    /** A large tree is polled less often, so that polling takes at most a twentieth of a core. */
    private static final int REST_PER_POLL = 20;

    @Override
    public void run() {
        while (!Thread.currentThread().isInterrupted()) {
            try {
                contract.say(awaitChange() + " has changed");
                long start = System.nanoTime();
                contract.reload(deployer, sources::hasChanged);
                contract.say(String.format(Locale.ROOT, "reloaded in %.1f s", (System.nanoTime() - start) / 1e9));
            } catch (InterruptedIOException stopped) {
                return;
            } catch (IOException | RuntimeException e) {
                contract.say(Printable.reason(e));
                contract.say("the previous contract keeps running");
            }
        }
    }

    private Path awaitChange() throws IOException {
        Optional<Path> changed = Optional.empty();
        Duration rest = POLL;
        while (changed.isEmpty()) {
            Outcomes.pause(rest);
            long start = System.nanoTime();
            changed = sources.poll();
            rest = Comparators.max(
                    POLL, Duration.ofNanos(System.nanoTime() - start).multipliedBy(REST_PER_POLL));
        }
        do {
            Outcomes.pause(QUIET);
        } while (sources.poll().isPresent());
        return changed.get();
    }
}
