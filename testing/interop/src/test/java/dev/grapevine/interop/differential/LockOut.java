package dev.grapevine.interop.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.node.Await;
import dev.grapevine.proto.admin.ChannelCondition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The step in which the subject starts while it cannot read one file or directory. It must name that path, or work without it. */
record LockOut(Run run) {
    Report perform(RandomGenerator random) throws IOException {
        Peer peer = run.subject;
        peer.stop();
        Path path = choose(random);
        run.note("only root can read " + path);
        ServiceUser.lockOut(path);
        NodeProcess process = peer.startProcess();
        Await.until(
                Peer.TIMEOUT,
                "the subject listens or exits",
                () -> !process.isAlive() || channels().isPresent());
        if (channels().orElse(List.of()).isEmpty()) {
            if (process.isAlive()) {
                tryToJoin();
            }
            assertThat(peer.serviceLog())
                    .as("the log of a peer that lacks its channel")
                    .contains(path + " belongs to root", "chown");
        } else if (stopsImport(path)) {
            run.importObstacle = Optional.of(path);
        } else {
            run.settle();
        }
        peer.stop();
        run.note(peer.serviceLog());
        ServiceUser.give(peer.data);
        peer.start(false);
        return Report.NO_LOSS;
    }

    /** Waits until the Go peer's private data is imported, or the channel's status names the path as the obstacle. */
    private boolean stopsImport(Path path) {
        return run.subject.retry("ends its import or names " + path, () -> {
            List<String> reasons = run.subject.conditions(run.channel.id).stream()
                    .filter(condition -> condition.getName().equals(Condition.IMPORTING.label()))
                    .map(ChannelCondition::getReason)
                    .toList();
            if (!reasons.stream().allMatch(reason -> reason.contains(path + " belongs to root"))) {
                throw new IllegalStateException(reasons.toString());
            }
            return !reasons.isEmpty();
        });
    }

    private Optional<List<String>> channels() {
        try {
            return Optional.of(run.subject.channels());
        } catch (RuntimeException notListening) {
            return Optional.empty();
        }
    }

    /** An operator or {@code peer.setup} would join a channel that seems to be missing. */
    private void tryToJoin() {
        try {
            new PeerClient(run.subject.connection()).join(run.channel.genesis.toByteString());
            run.note("the subject has joined again");
        } catch (RuntimeException refusal) {
            run.note("the join is refused: " + refusal.getMessage());
        }
    }

    /** Each depth is equally likely, because the database has most of the files. */
    private Path choose(RandomGenerator random) throws IOException {
        Path data = run.subject.data;
        try (Stream<Path> tree = Files.walk(data)) {
            List<Path> all = tree.filter(
                            path -> path.startsWith(data.resolve("ledgers")) || data.equals(path.getParent()))
                    .filter(run.lockable)
                    .sorted()
                    .toList();
            int[] depths = all.stream().mapToInt(Path::getNameCount).distinct().toArray();
            int depth = depths[random.nextInt(depths.length)];
            List<Path> level =
                    all.stream().filter(path -> path.getNameCount() == depth).toList();
            return level.get(random.nextInt(level.size()));
        }
    }
}
