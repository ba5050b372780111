package dev.grapevine.power;

import static dev.grapevine.node.Await.eventually;
import static dev.grapevine.power.Workload.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.ledger.backup.BackupDirectory;
import dev.grapevine.ledger.backup.InPlaceRestore;
import dev.grapevine.ledger.backup.Restore;
import dev.grapevine.ledger.pvtstore.ChannelErasure;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.ErasureStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What happens to a channel of a Grapevine peer. A step that is repeated may be refused, because it had taken effect before the cut.
 *
 * @param largeChain fills the memtables far enough for flushes
 */
record ChannelProcedures(Workload chain, Workload largeChain) {
    /** Most procedures begin at this height. */
    private static final int HEIGHT = 8;

    private static final int BLOCKS_IN_FLIGHT = 3;

    List<Procedure> all() {
        return List.of(
                join(),
                load(),
                rebuild(),
                snapshot(),
                cancelledSnapshot(),
                erasure(),
                leave(),
                rejoin(),
                pause(),
                unjoin(),
                joinFromSnapshot(),
                rollback(),
                prune(),
                backupAndRestoreInPlace(),
                restore());
    }

    private Procedure filled(String name) {
        return Procedure.of(name, host -> chain.fill(host, HEIGHT));
    }

    private Procedure filled(String name, Procedure.Action afterwards) {
        return Procedure.of(name, host -> {
            chain.fill(host, HEIGHT);
            afterwards.on(host);
        });
    }

    /** Each acknowledgement of a block or of private data is a step, while later blocks are in flight. */
    private static List<Procedure.Step> commits(Workload chain, int from, int until) {
        List<Procedure.Step> steps = new ArrayList<>();
        int endorsed = from;
        for (int block = from; block < until; block++) {
            int number = block;
            int ahead = Math.min(number + BLOCKS_IN_FLIGHT, until - 1);
            while (endorsed <= ahead) {
                int next = endorsed++;
                if (chain.hasPrivateData(next)) {
                    steps.add(new Procedure.Step("endorse for block " + next, host -> chain.endorse(host, next)));
                }
            }
            steps.add(new Procedure.Step("commit block " + number, host -> chain.commit(host, number, ahead)));
        }
        return steps;
    }

    private Procedure join() {
        return Procedure.of("first start and join", host -> {})
                .then("join", chain::join)
                .then(commits(chain, 1, 2));
    }

    private Procedure load() {
        return Procedure.of("load", largeChain::join)
                .running()
                .then(commits(largeChain, 1, 17))
                .then("stop", Host::close);
    }

    /** A rebuild syncs seldom, so a flush switches the WAL within a group of unsynced commits. */
    private Procedure rebuild() {
        int height = largeChain.purgingBlock() - 1;
        return Procedure.of("rebuild", host -> largeChain.fill(host, height))
                .running()
                .then(
                        "order a rebuild",
                        host -> host.peer().admin().rebuild(CHANNEL, 0).join())
                .endingWith(host -> {
                    host.settle();
                    // The condition ends before the rebuild's last sync, and a further block is committed after it.
                    largeChain.commit(host, height, height);
                });
    }

    private static void request(Host host, long block) throws IOException {
        var unused = host.peer().admin().requestSnapshot(CHANNEL, block).join();
    }

    private Procedure snapshot() {
        return filled("snapshot")
                .running()
                .then("request a snapshot", host -> request(host, HEIGHT))
                .then(commits(chain, HEIGHT, HEIGHT + 2))
                .then("write the snapshot", Host::settle)
                .endingWith(host -> {
                    host.settle();
                    assertThat(host.data().resolve("snapshots/completed/" + CHANNEL + "/" + HEIGHT))
                            .isDirectory();
                });
    }

    private Procedure cancelledSnapshot() {
        return filled("cancelled snapshot")
                .running()
                .then("request a snapshot", host -> request(host, HEIGHT))
                .then(
                        "cancel it",
                        host -> host.peer()
                                .admin()
                                .cancelSnapshot(CHANNEL, HEIGHT)
                                .join())
                .then(commits(chain, HEIGHT, HEIGHT + 1))
                .endingWith(host -> {
                    host.settle();
                    assertThat(host.data().resolve("snapshots/completed/" + CHANNEL + "/" + HEIGHT))
                            .doesNotExist();
                });
    }

    /** A start erases what has been purged. */
    private Procedure erasure() {
        return Procedure.of("erasure", host -> {
                    chain.fill(host, chain.purgingBlock());
                    assertThat(filesWithPurgedValue(host)).isNotEmpty();
                })
                .running()
                .then(commits(chain, chain.purgingBlock(), chain.purgingBlock() + 1))
                .then("stop", Host::close)
                .endingWith(host -> {
                    host.settle();
                    ChannelErasure erasure =
                            host.ledger(CHANNEL).privateData().orElseThrow().erasure();
                    eventually(() -> assertThat(erasure.status().map(ErasureStatus::getErasedHeight))
                            .contains(chain.purgingBlock() + 1L));
                    assertThat(filesWithPurgedValue(host))
                            .as("the files with the purged value")
                            .isEmpty();
                });
    }

    private List<Path> filesWithPurgedValue(Host host) throws IOException {
        String value = chain.purgedValue().toString(StandardCharsets.ISO_8859_1);
        List<Path> files = new ArrayList<>();
        for (Path file :
                Tree.entries(LedgerFile.DATABASE.in(host.data(), CHANNEL)).keySet()) {
            // Closing the lock file would release the database's lock.
            if (!file.endsWith("LOCK")
                    && Tree.content(file).toString(StandardCharsets.ISO_8859_1).contains(value)) {
                files.add(file);
            }
        }
        return files;
    }

    private static void leave(Host host) throws IOException {
        var unused = host.peer().leave(CHANNEL).join();
    }

    private Procedure leave() {
        return filled("leave")
                .running()
                .then(commits(chain, HEIGHT, HEIGHT + 1))
                .then("leave", ChannelProcedures::leave)
                .endingWith(host -> assertThat(host.peer().channels()).isEmpty());
    }

    private Procedure rejoin() {
        return filled("rejoin", ChannelProcedures::leave)
                .then("join", chain::join)
                .then(commits(chain, HEIGHT, HEIGHT + 2));
    }

    private Procedure pause() {
        return filled("pause").then("pause", host -> host.whileStopped(peer -> peer.pause(CHANNEL.name())));
    }

    private static void unjoin(Host host) throws IOException {
        if (Files.exists(LedgerFile.DATABASE.in(host.data(), CHANNEL))) {
            host.whileStopped(peer -> peer.unjoin(CHANNEL.name()));
        }
    }

    private Procedure unjoin() {
        return filled("unjoin").then("unjoin", ChannelProcedures::unjoin);
    }

    private Procedure joinFromSnapshot() {
        return filled("join from a snapshot", host -> {
                    Files.move(
                            host.peer().admin().snapshot(CHANNEL).join(),
                            host.disk().resolve("snapshot"));
                    unjoin(host);
                })
                .running()
                .then(
                        "join",
                        host -> host.peer()
                                .join(host.disk().resolve("snapshot"))
                                .join())
                .then(commits(chain, HEIGHT, HEIGHT + 2));
    }

    private Procedure rollback() {
        return filled("rollback")
                .then("roll back", host -> host.whileStopped(peer -> peer.rollback(CHANNEL.name(), HEIGHT - 4)))
                .then("fetch a block again", host -> chain.commit(host, HEIGHT - 3, HEIGHT - 3));
    }

    private Procedure prune() {
        return filled("prune")
                .running()
                .then("prune", host -> {
                    host.settle();
                    var unused = host.peer().admin().prune(CHANNEL, 2).join();
                })
                .endingWith(host -> {
                    host.settle();
                    assertThat(host.ledger(CHANNEL).chain().first()).isPositive();
                });
    }

    private static void restoreNewest(Host host, Path directory) throws IOException {
        host.close();
        BackupDirectory backups = new BackupDirectory(directory);
        var unused = new InPlaceRestore(new Restore(backups, backups.newest(Optional.empty())), host.data())
                .run(Progress.NONE);
    }

    private Procedure backupAndRestoreInPlace() {
        return filled("backup and restore in place")
                .running()
                .then("back up", host -> host.peer().admin().backup().join())
                .then(commits(chain, HEIGHT, HEIGHT + 1))
                .then("restore", host -> restoreNewest(host, host.data().resolve("backups")));
    }

    private Procedure restore() {
        return filled("restore", host -> {
                    var unused = host.peer().admin().backup().join();
                    host.close();
                    Files.move(host.data().resolve("backups"), host.disk().resolve("backups"));
                    PrivateFiles.deleteTree(host.data());
                })
                .then("restore", host -> restoreNewest(host, host.disk().resolve("backups")));
    }
}
