package dev.grapevine.cli.reads;

import static dev.grapevine.cli.reads.Testbed.CHANNEL;
import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.node.Await;
import dev.grapevine.peer.StoppedPeer;
import dev.grapevine.replication.agreement.DisagreementFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** An incident at the subject. Each trouble reads the subject while it lasts. */
enum Trouble {
    /** The data stays missing during the next troubles, unless one of them needs the healthy peer. */
    MISSING_PRIVATE_DATA {
        @Override
        void inflict(Run run) throws Exception {
            run.peers.disconnect();
            run.roundWithoutPrivateData();
            run.read("missing private data");
        }
    },
    LATE_PRIVATE_DATA {
        @Override
        void inflict(Run run) throws Exception {
            run.peers.setPullRetryThreshold(Duration.ofSeconds(5));
            run.peers.restart(options -> {});
            run.peers.setPullRetryThreshold(run.pullRetryThreshold);
            run.roundWithoutPrivateData();
            Run.Check waiting = run.begin("late private data", run.rules());
            run.reconcile();
            waiting.finish();
        }
    },
    /** The subject lacks write sets that are purged or have expired, which is no reason to refuse anything. */
    OBSOLETE_PRIVATE_DATA {
        @Override
        void inflict(Run run) throws Exception {
            run.reconcile();
            run.peers.disconnect();
            run.settle();
            run.workload.obsoleteWrites(List.of(run.subject()));
            run.round();
            run.read("obsolete private data");
        }
    },
    SNAPSHOT {
        @Override
        void inflict(Run run) throws Exception {
            Path snapshot = run.peers.healthy().peer.admin().snapshot(CHANNEL).join();
            run.unjoin();
            run.subject().peer.join(snapshot).join().value();
            run.lacking.addAll(List.of(Need.OLD_BLOCKS, Need.HISTORY, Need.APPROVAL));
            run.roundWithoutPrivateData();
            run.read("snapshot");
            run.reconcile();
        }
    },
    PRUNING {
        @Override
        void inflict(Run run) throws Exception {
            if (!run.lacks(Need.OLD_BLOCKS) && run.random.nextBoolean()) {
                run.peers.useArchive();
                run.peers.restart(options -> {});
                run.hasArchive = true;
            }
            run.round();
            run.awaitEndOf(Condition.SCANNING);
            run.subject().peer.admin().prune(CHANNEL, Workload.ROUND_BLOCKS).join();
            run.lacking.add(run.hasArchive ? Need.OLD_REASONS : Need.OLD_BLOCKS);
            run.read(run.hasArchive ? "pruning into an archive" : "pruning");
        }
    },
    RESTORE {
        @Override
        void inflict(Run run) throws Exception {
            if (!run.isBehind()) {
                run.backUp();
                run.round();
            }
            boolean isDiskLost = run.random.nextInt(3) == 0;
            run.restore(isDiskLost);
            run.read(isDiskLost ? "restore on a new disk" : "restore");
        }
    },
    ROLLBACK {
        @Override
        void inflict(Run run) throws Exception {
            // A rollback does not read the archive.
            if (run.subject().has(Condition.LACKS_FIRST_BLOCKS) || run.lacks(Need.OLD_REASONS)) {
                run.rejoin();
            }
            long height = run.firstHeight;
            if (run.subject().ledger().height() == height || run.random.nextBoolean()) {
                run.catchUp();
                height = run.learn();
                run.round();
            }
            long last = height - 1;
            run.peers.restart(options -> StoppedPeer.change(options, peer -> peer.rollback(CHANNEL.name(), last)));
            run.read("rollback");
        }
    },
    REBUILD {
        @Override
        void inflict(Run run) throws Exception {
            if (run.subject().has(Condition.LACKS_FIRST_BLOCKS)) {
                run.rejoin();
            }
            run.learn();
            CompletableFuture<Boolean> stalled = run.peers.occupyWorker();
            Run.Check during;
            try {
                Node.await(run.subject().peer.admin().rebuild(CHANNEL, run.random.nextInt(5)));
                during = run.begin("rebuild", run.rules().lackingAll());
                // Streams may wait for the rebuild, so it goes on even if some reads have not ended.
                Await.within(Duration.ofMillis(500), during.reading()::isDone);
            } finally {
                stalled.complete(true);
            }
            during.finish();
            run.awaitEndOf(Condition.VALIDATING);
        }
    },
    STOPPED_VALIDATION {
        @Override
        void inflict(Run run) throws Exception {
            long validated = run.learn();
            run.peers.restart(options -> Tampering.setValidationPlugin(run.peers.storage, "custom"));
            run.roundWithoutPrivateData();
            eventually(() ->
                    assertThat(run.subject().has(Condition.VALIDATION_STOPPED)).isTrue());
            run.begin("stopped validation", run.rules().lackingAll().from(validated))
                    .finish();
            run.peers.restart(options -> Tampering.setValidationPlugin(run.peers.storage, "vscc"));
        }
    },
    FORK {
        @Override
        void inflict(Run run) throws Exception {
            long last = run.learn() - 1;
            run.peers.startWitnesses();
            run.peers.restart(options -> Tampering.invalidate(run.peers.storage, last));
            eventually(() -> assertThat(run.subject().has(Condition.FORKED)).isTrue());
            // The gateway may turn to the healthy peer, of which the witnesses may have told it.
            Predicate<Read> results = read -> !read.needs().contains(Need.CHAIN);
            Oracle.Rules rules = run.rules().lackingAll();
            run.begin("fork", rules.forbidding(results.and(read -> !read.needs().contains(Need.ANY_PEER))))
                    .finish();
            Path ledger =
                    LedgerFile.DISAGREEMENTS.in(run.peers.storage, CHANNEL).getParent();
            eventually(() -> assertThat(
                            DisagreementFile.in(ledger).fork(run.subject().peer.organisation()))
                    .isPresent());
            run.peers.stopWitnesses();
            run.peers.restart(options -> {});
            run.begin("fork after a restart", rules.forbidding(results)).finish();
            if (run.subject().has(Condition.LACKS_FIRST_BLOCKS)) {
                run.rejoin();
            } else {
                run.subject().peer.admin().rebuild(CHANNEL, last).join();
                run.awaitEndOf(Condition.FORKED);
            }
        }
    };

    /** Each group of this many seeds, beginning with seed 1, has every trouble. */
    static final int SEEDS_FOR_ALL = 5;

    /** Returns the two or three troubles of a seed, in their order. */
    static List<Trouble> of(long seed) {
        List<Trouble> all = new ArrayList<>(List.of(values()));
        Collections.shuffle(all, new Random(new SplittableRandom(Math.floorDiv(seed - 1, SEEDS_FOR_ALL)).nextLong()));
        int index = Math.floorMod(seed - 1, SEEDS_FOR_ALL);
        List<Trouble> own = new ArrayList<>(
                all.subList(index * all.size() / SEEDS_FOR_ALL, (index + 1) * all.size() / SEEDS_FOR_ALL));
        SplittableRandom random = new SplittableRandom(seed);
        int count = seed > SEEDS_FOR_ALL && random.nextInt(4) == 0 ? 3 : 2;
        while (own.size() < count) {
            own.add(values()[random.nextInt(all.size())]);
        }
        return own;
    }

    /** Whether it can follow a restore or a rollback before the subject has caught up. */
    boolean appliesWhileBehind() {
        return this == RESTORE || this == ROLLBACK || this == REBUILD;
    }

    abstract void inflict(Run run) throws Exception;
}
