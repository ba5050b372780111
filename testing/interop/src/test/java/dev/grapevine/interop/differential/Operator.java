package dev.grapevine.interop.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.client.SnapshotClient;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.interop.lab.Folders;
import dev.grapevine.ledger.FileDamage;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.node.Await;
import dev.grapevine.peer.StoppedPeer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the steps on the subject as the manual describes them, and reads what the commands report. In a step with a kill, a process
 * begins the work and is killed, and the test's JVM repeats the work.
 */
final class Operator {
    private static final Pattern OMITTED = Pattern.compile("wait in vain: (\\d+) purged");
    private static final Pattern GIVEN_UP = Pattern.compile("blocks \\d+ to (\\d+) in .* given up");
    private static final Pattern BEGINS = Pattern.compile("begins with block (\\d+)");
    private static final Pattern SET_ASIDE = Pattern.compile("before-restore~\\d+");

    private final Run run;
    private final Peer peer;
    private final String channel;
    private final Path ledger;
    private final Archive archive;
    private RandomGenerator random = new Random(0);
    private boolean kills;
    private boolean hasGoFiles;
    private @Nullable Backup backup;

    /** The channel's height at the last step that the subject began as a Go peer. */
    private long goHeight;

    /** Whether an archive has been given up since the newest backup. */
    private boolean isRebound;

    private boolean wasEverRebound;

    /** The reported differences of the implementation that is not running, which return with it. */
    private List<Difference> ofOtherPeer = List.of();

    /** The newest backup. The subject had every block below {@code height}, and these reported differences. */
    private record Backup(long height, List<Difference> differences) {}

    private enum RestoreForm {
        ALL_CHANNELS,
        ONE_CHANNEL,
        LOST_DISK
    }

    Operator(Run run) {
        this.run = run;
        this.peer = run.subject;
        this.channel = run.channel.id.name();
        this.ledger = peer.data.resolve("ledgers").resolve(channel);
        this.archive = new Archive(peer);
        this.hasGoFiles = peer.isGo();
    }

    boolean isPossible(Step step) {
        return switch (step) {
            case RESTART, SNAPSHOT -> true;
            case TAKEOVER -> peer.isGo();
            case ADOPTION -> peer.isGo() && Files.notExists(ledger.getParent());
            case HAND_BACK -> !peer.isGo() && hasGoFiles;
            case UNREADABLE -> peer.canBeUnprivileged();
            case REPAIR, BACKUP, PRUNE, PAUSE -> !peer.isGo();
            case RESTORE -> !peer.isGo() && backup != null;
            case REBUILD -> !peer.isGo() && hasWholeChain();
            case REBUILD_DBS, ROLLBACK, RESET -> !peer.isGo() && firstLocalBlock() == 0;
            case ARCHIVE_LOST, ARCHIVE_SWAPPED, ARCHIVE_DAMAGED, ARCHIVE_LEFT_OUT ->
                !peer.isGo() && firstLocalBlock() + 1 < run.channel.height();
        };
    }

    private boolean hasWholeChain() {
        return peer.firstBlock(run.channel.id) == 0;
    }

    private long firstLocalBlock() {
        if (!archive.isConfigured()) {
            return peer.firstBlock(run.channel.id);
        }
        peer.awaitIdle(run.channel.id);
        String text = peer.call(ofChannel("prune", "--below=0", "--dry-run")).text();
        Matcher begins = BEGINS.matcher(text);
        assertThat(begins.find()).as(text).isTrue();
        return Long.parseLong(begins.group(1));
    }

    private List<String> ofChannel(String command, String... options) {
        return Stream.concat(Stream.of("ledger", command, "--channel=" + channel), Stream.of(options))
                .toList();
    }

    /** Leaves the subject running. */
    Report perform(Step step, boolean withKill, RandomGenerator choices) throws IOException {
        kills = withKill;
        random = choices;
        if (peer.isGo()) {
            goHeight = run.channel.height();
        }
        return switch (step) {
            case RESTART -> restart(peer.isGo());
            case TAKEOVER -> takeOver();
            case ADOPTION -> adopt();
            case HAND_BACK -> handBack();
            case REPAIR -> repair();
            case BACKUP -> backUp();
            case RESTORE -> restore();
            case REBUILD -> rebuild();
            case REBUILD_DBS -> change(StoppedPeer::rebuildDatabases, "rebuild-dbs");
            case ROLLBACK -> rollBack();
            case RESET -> change(StoppedPeer::reset, "reset");
            case PRUNE -> prune();
            case ARCHIVE_LOST, ARCHIVE_SWAPPED, ARCHIVE_DAMAGED, ARCHIVE_LEFT_OUT -> spoilArchive(step);
            case SNAPSHOT -> joinFromSnapshot();
            case PAUSE -> pause();
            case UNREADABLE -> new LockOut(run).perform(random);
        };
    }

    private Report restart(boolean asGo) throws IOException {
        stop();
        start(asGo);
        return Report.NO_LOSS;
    }

    private Report takeOver() throws IOException {
        switchPeers(difference -> true);
        if (!hasWholeChain() && random.nextBoolean()) {
            run.note("the Go peer takes a second snapshot");
            snapshot(peer);
        }
        restart(false);
        if (!run.usesCouchDb) {
            return Report.NO_LOSS;
        }
        // A value that has outlived its write set is only in CouchDB, which a takeover does not read.
        run.settle();
        String log = run.logOfStep();
        return Report.NO_LOSS.orLacking(difference -> Report.namesKey(log, difference.fact()));
    }

    private Report adopt() throws IOException {
        Path shadow = peer.directory.resolve("shadow");
        if (!hasWholeChain() && random.nextBoolean()) {
            run.note("the Go peer takes a second snapshot");
            snapshot(peer);
        }
        succeed(offline(List.of(
                "shadow",
                "--once",
                "--fabric-release=" + peer.release(),
                "--keep-free=0",
                "--msp-id=Org1MSP",
                "--dir=" + shadow,
                "--peer-dir=" + peer.data)));
        peer.configure("ledger.takeover.shadowDir", shadow.toString());
        return takeOver();
    }

    private Report handBack() throws IOException {
        // Each hand-back must name the wrong keys anew.
        switchPeers(difference -> !difference.fact().isPrivateValue());
        stop();
        Peer.Outcome outcome = offline(List.of("ledger", "hand-back", "--config=" + peer.coreYaml));
        if (Files.exists(peer.data.resolve("ledgersData/chains/chains").resolve(channel))) {
            peer.start(true);
        } else {
            joinGoPeerAgain();
        }
        Matcher omitted = OMITTED.matcher(outcome.text());
        return new Report(
                difference -> outcome.exitCode() == 1 && Report.namesKey(outcome.text(), difference.fact()),
                omitted.find() ? Long.parseLong(omitted.group(1)) : 0);
    }

    private void joinGoPeerAgain() throws IOException {
        assertThat(run.workload.lastPurge)
                .as("only a purge since the takeover lets an erasure delete the Go peer's ledgers")
                .isGreaterThanOrEqualTo(goHeight);
        run.note("the Go peer joins again, because an erasure has deleted its ledgers");
        if (run.usesCouchDb) {
            run.testbed.emptyCouchDb();
        }
        peer.start(true);
        assertThat(peer.retry("lists its channels", peer::channels)).isEmpty();
        new PeerClient(peer.connection()).join(run.channel.genesis.toByteString());
    }

    private void switchPeers(Predicate<Difference> staysReported) {
        List<Difference> returning = ofOtherPeer.stream().filter(staysReported).toList();
        ofOtherPeer = run.comparison.accepted();
        run.comparison.recall(returning);
    }

    private Report repair() throws IOException {
        List<String> words = new ArrayList<>(List.of("ledger", "repair", "--channel=" + channel, "--timeout=0s"));
        long first = 0;
        if (!hasWholeChain() && random.nextBoolean() && run.hasBlockInFlight()) {
            first = run.channel.height();
            words.add("--snapshot=" + snapshot(run.reference));
        } else if (!hasWholeChain()) {
            succeed(note(peer.call(List.of("ledger", "backup"))));
            noteBackup();
            words.add("--backup");
        }
        stop();
        if (damageableFiles().isEmpty()) {
            // A table that the last start has rebuilt is only in the WAL, which the next start turns into files.
            peer.start(false);
            peer.stop();
        }
        SortedMap<String, List<Path>> kinds = damageableFiles();
        String kind = oneOf(List.copyOf(kinds.keySet()));
        Path file = oneOf(Objects.requireNonNull(kinds.get(kind)));
        FileDamage damage = oneOf(List.of(FileDamage.values()));
        run.note(damage + " " + file.getFileName() + " (" + kind + ")");
        damage.apply(file, random);
        Peer.Outcome outcome;
        if (random.nextBoolean()) {
            words.addAll(List.of("--stopped", "--config=" + peer.coreYaml));
            outcome = offline(words);
            start(false);
        } else {
            peer.start(false);
            outcome = online(words);
        }
        assertThat(outcome.text()).doesNotContain("is not repaired");
        if (wasEverRebound && List.of("default", "log").contains(kind)) {
            // The damage may have taken the newest binding. Repeating the command must lose nothing more.
            rebind();
        }
        Report report = Report.NO_LOSS;
        if (outcome.exitCode() != 0) {
            report = missingData(0, outcome.text());
        } else if (outcome.text().contains("the transient store may have lost write sets")) {
            report = missingData(run.comparedHeight(), outcome.text());
        }
        return first > 0 && outcome.text().contains("it has blocks " + first + " to")
                ? report.orLackingHistory(first)
                : report;
    }

    private SortedMap<String, List<Path>> damageableFiles() throws IOException {
        SortedMap<String, List<Path>> kinds = FileDamage.kindsIn(ledger.resolve("chain"));
        kinds.keySet().removeIf(run.damageable.negate());
        return kinds;
    }

    private Report backUp() throws IOException {
        if (random.nextBoolean()) {
            succeed(online(List.of("ledger", "backup")));
        } else {
            stop();
            succeed(offline(List.of("ledger", "backup", "--stopped", "--config=" + peer.coreYaml)));
            start(false);
        }
        noteBackup();
        return Report.NO_LOSS;
    }

    private void noteBackup() {
        isRebound = false;
        backup = new Backup(run.comparedHeight(), run.comparison.accepted());
    }

    /** The manual has the operator look for the private data that is newer than the backup, once the peer has caught up. */
    private Report restore() throws IOException {
        Backup restored = Objects.requireNonNull(backup);
        stop();
        List<String> words = new ArrayList<>(List.of("ledger", "backup", "restore", peer.backups.toString()));
        words.add("--output=" + peer.data);
        switch (oneOf(List.of(RestoreForm.values()))) {
            case ALL_CHANNELS -> {}
            case ONE_CHANNEL -> words.add("--channel=" + channel);
            case LOST_DISK -> {
                run.note("the disk is lost");
                Folders.delete(peer.data);
                if (peer.isUnprivileged()) {
                    ServiceUser.give(Files.createDirectory(peer.data));
                }
                hasGoFiles = false;
            }
        }
        Peer.Outcome outcome = offline(words);
        assertThat(outcome.text()).contains("restored backup");
        for (String replaced : SET_ASIDE
                .matcher(outcome.text())
                .results()
                .map(MatchResult::group)
                .toList()) {
            Folders.delete(peer.data.resolve(replaced));
        }
        start(false);
        run.comparison.recall(restored.differences());
        // The backup is still bound to the archive as it was.
        long first = isRebound ? rebind() : 0;
        return missingData(restored.height(), outcome.text()).orLackingBlocks(first);
    }

    private Report rebuild() throws IOException {
        long from = random.nextBoolean() ? 0 : random.nextLong(run.comparedHeight());
        succeed(online(List.of("ledger", "rebuild", "--channel=" + channel, "--from=" + from)));
        return Report.NO_LOSS;
    }

    private Report rollBack() throws IOException {
        long block = random.nextLong(run.comparedHeight() - 1);
        return change(stopped -> stopped.rollback(channel, block), "rollback", "-c", channel, "-b", "" + block);
    }

    /** Runs a {@code peer node} command. Only a process can be given its {@code FABRIC_CFG_PATH}, so this JVM calls the API instead. */
    private Report change(StoppedPeer.Operation operation, String... words) throws IOException {
        stop();
        List<String> command =
                Stream.concat(Stream.of("peer", "node"), Stream.of(words)).toList();
        run.note(String.join(" ", command));
        if (killsNow()) {
            kill(peer.launch(command));
        }
        if (peer.isUnprivileged()) {
            succeed(note(peer.runAsRoot(command)));
        } else {
            StoppedPeer.change(peer.options(), operation);
        }
        start(false);
        return Report.NO_LOSS;
    }

    private Report pause() throws IOException {
        change(stopped -> stopped.pause(channel), "pause", "-c", channel);
        assertThat(peer.channels()).as("the channels after a pause").isEmpty();
        return change(stopped -> stopped.resume(channel), "resume", "-c", channel);
    }

    private Report prune() throws IOException {
        long below = random.nextLong(1, run.comparedHeight());
        succeed(online(List.of("ledger", "prune", "--channel=" + channel, "--below=" + below)));
        return Report.NO_LOSS.orLackingBlocks(archive.isConfigured() ? 0 : below);
    }

    /** The subject prunes into an archive, which then has a fault. The operator undoes the fault, or accepts it. */
    private Report spoilArchive(Step step) throws IOException {
        if (!archive.isConfigured()) {
            stop();
            archive.create();
            peer.start(false);
        }
        long below = random.nextLong(firstLocalBlock() + 1, run.comparedHeight());
        succeed(online(ofChannel("prune", "--below=" + below)));
        long needed = random.nextLong(peer.firstBlock(run.channel.id), below);
        stop();
        run.note(archive.spoil(step, needed, random));
        start(false);
        peer.awaitIdle(run.channel.id);
        for (List<String> words : List.of(ofChannel("prune", "--keep=1"), ofChannel("verify"), ofChannel("repair"))) {
            Peer.Outcome outcome = online(words);
            assertThat(outcome.exitCode()).as(outcome.text()).isOne();
            assertThat(outcome.text()).contains("grapevine ledger rebind").doesNotContain("intact");
        }
        if (random.nextInt(3) == 0) {
            isRebound = true;
            wasEverRebound = true;
            return Report.NO_LOSS.orLackingBlocks(rebind());
        }
        stop();
        run.note("the archive is restored");
        archive.restore();
        start(false);
        assertThat(firstLocalBlock()).isEqualTo(below);
        return Report.NO_LOSS;
    }

    /** Returns the end of the blocks that the command has named before it gave them up. */
    private long rebind() throws IOException {
        Peer.Outcome outcome = online(ofChannel("rebind"));
        Matcher loss = GIVEN_UP.matcher(outcome.text());
        if (!loss.find()) {
            succeed(outcome);
            return 0;
        }
        assertThat(outcome.exitCode()).isOne();
        succeed(online(ofChannel("rebind", "--accept-loss")));
        return Long.parseLong(loss.group(1)) + 1;
    }

    /** The subject deletes its ledger, and joins from a snapshot of the reference. */
    private Report joinFromSnapshot() throws IOException {
        long first = run.channel.height();
        Path original = snapshot(run.reference);
        Path snapshot = snapshotsOf(peer).resolve(original.getFileName());
        Files.createDirectories(snapshotsOf(peer));
        Folders.copy(original, snapshot);
        stop();
        if (peer.isGo()) {
            kills = false;
            peer.changeWithGo("node", "unjoin", "-c", channel);
        } else if (peer.isUnprivileged()) {
            succeed(note(peer.runAsRoot(List.of("peer", "node", "unjoin", "-c", channel))));
        } else {
            StoppedPeer.change(peer.options(), stopped -> stopped.unjoin(channel));
        }
        peer.start(peer.isGo());
        // The repetition of a killed command fails if the peer has joined already.
        online(List.of("channel", "join", "--snapshot=" + snapshot));
        // Fabric's own commands are not under test.
        Report privateData = peer.isGo()
                ? Report.NO_LOSS.orLacking(difference ->
                        difference.fact().isPrivateValue() || difference.fact().kind() == Fact.Kind.WRITE)
                : missingData(0, "");
        return privateData.orLackingHistory(first);
    }

    /** Takes a snapshot after the last ordered block. */
    private Path snapshot(Peer owner) {
        long block = run.channel.height() - 1;
        Path snapshot = snapshotsOf(owner).resolve(Long.toString(block));
        if (Files.notExists(snapshot)) {
            new SnapshotClient(owner.connection()).request(channel, block);
            Await.until(Peer.TIMEOUT, owner + " has taken a snapshot", () -> Files.exists(snapshot));
        }
        peer.allowToRead(snapshot);
        return snapshot;
    }

    private Path snapshotsOf(Peer owner) {
        return owner.data.resolve("snapshots/completed").resolve(channel);
    }

    /**
     * Accepts the loss of the keys and write sets that a command has named, or that {@code ledger verify} and {@code ledger missing} name once
     * the subject has caught up. Write sets count only from {@code firstBlock} on.
     */
    private Report missingData(long firstBlock, String output) {
        run.settle();
        String text = String.join(
                "\n",
                output,
                note(peer.call(List.of("ledger", "verify"))).text(),
                note(peer.call(List.of("ledger", "missing", "--channel=" + channel, "--limit=10000")))
                        .text());
        return Report.NO_LOSS.orLacking(difference -> {
            Fact fact = difference.fact();
            List<Height> places = fact.isPrivateValue()
                    ? run.channel.changesSince(fact.collection(), fact.key(), difference.reference())
                    : List.of(fact.place());
            return Report.namesKey(text, fact)
                    || places.stream()
                            .anyMatch(place ->
                                    place.block() >= firstBlock && Report.namesSet(text, place, fact.collection()));
        });
    }

    /** Killing a Go peer costs nothing, so it needs no step with a kill. */
    private void stop() {
        if (peer.isGo() && random.nextBoolean()) {
            run.note("kill the Go peer");
            peer.kill();
        }
        peer.stop();
    }

    private void start(boolean asGo) throws IOException {
        if (kills && !asGo) {
            kill(peer.startProcess());
            peer.kill();
        }
        peer.start(asGo);
    }

    /** A step has one kill, which hits either its command or the start that follows. */
    private boolean killsNow() {
        return kills && random.nextBoolean();
    }

    private void kill(NodeProcess process) {
        kills = false;
        List<Path> watched = Stream.of("data", "backups", "shadow")
                .map(peer.directory::resolve)
                .toList();
        int changes = random.nextInt(1, 1 << random.nextInt(2, 7));
        run.note("killed after " + Killer.kill(process, watched, changes) + " of " + changes + " changes");
    }

    private Peer.Outcome offline(List<String> words) throws IOException {
        run.note(String.join(" ", words));
        if (killsNow()) {
            kill(peer.launch(words));
        }
        return note(peer.isUnprivileged() ? peer.runAsRoot(words) : Peer.run(words));
    }

    private Peer.Outcome online(List<String> words) throws IOException {
        run.note(String.join(" ", words));
        if (kills) {
            peer.stop();
            NodeProcess process = peer.startProcess();
            peer.awaitPort();
            CompletableFuture<Peer.Outcome> interrupted = CompletableFuture.supplyAsync(() -> peer.call(words));
            kill(process);
            note(interrupted.join());
            peer.kill();
            peer.start(false);
        }
        return note(peer.call(words));
    }

    private Peer.Outcome note(Peer.Outcome outcome) {
        run.note((outcome.text() + "exit code " + outcome.exitCode()).indent(4).stripTrailing());
        return outcome;
    }

    private static void succeed(Peer.Outcome outcome) {
        assertThat(outcome.exitCode()).as(outcome.text()).isZero();
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
