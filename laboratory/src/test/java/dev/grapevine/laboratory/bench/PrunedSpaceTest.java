package dev.grapevine.laboratory.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.ChainLoad;
import dev.grapevine.laboratory.bench.rig.Peer;
import dev.grapevine.laboratory.bench.rig.RunningOrderer;
import dev.grapevine.laboratory.bench.rig.ValidChains;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.admin.LedgerOperation;
import dev.grapevine.proto.admin.PruneRequest;
import dev.grapevine.proto.admin.PruneResult;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Prunes the chain of {@code bench validate} in a peer process, and measures its directory. */
@Tag("system")
@EnabledIfSystemProperty(named = "prune.transactions", matches = "\\d+")
@Tag("full")
class PrunedSpaceTest {
    private static final int KEPT = 10;

    @Test
    void aPruningThatIsKilledAndRepeatedFreesFourFifthsOfTheBlocksSpace(@TempDir Path folder) throws IOException {
        int blocks = Integer.getInteger("prune.transactions") / ValidationSpeed.BLOCK_TRANSACTIONS;
        ValidChains chain = new ValidChains(folder.resolve("chain"));
        chain.make(Ports.free(), 1, new ChainLoad(blocks, ValidationSpeed.BLOCK_TRANSACTIONS, 2, 200));
        Path data = Files.createDirectories(folder.resolve("data"));
        try (RunningOrderer orderer = new RunningOrderer(chain, chain.ordererData());
                Peer peer = new MeasuredProgram().start(chain, data, Map.of())) {
            peer.join(ValidChains.FIRST);
            new ValidationSpeed(
                            peer, ValidationSpeed.BLOCK_TRANSACTIONS, ValidationSpeed.UNLIMITED, () -> {}, tenth -> {})
                    .measure(2, blocks + 2);
            // A restart empties the WAL, which would otherwise count as freed.
            restart(peer);
            long before = bytes(data, "");
            long ofBlocks = bytes(data, ".blob");

            assertThatThrownBy(() -> prune(peer, progress -> {
                        if (!progress.startsWith("0 ")) {
                            ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
                        }
                    }))
                    .isInstanceOf(CommandFailure.class);
            restart(peer);
            long begun = System.nanoTime();
            PruneResult result = prune(peer, progress -> {});

            long after = bytes(data, "");
            System.out.printf(
                    "ledger before: %d MiB, of which blocks: %d MiB; after: %d MiB; killed at block %d; the rest took %.1f s%n",
                    before >> 20,
                    ofBlocks >> 20,
                    after >> 20,
                    result.getFirstBefore(),
                    (System.nanoTime() - begun) / 1e9);
            assertThat(result.getFirstBefore()).isPositive();
            assertThat(result.getFirstAfter()).isEqualTo(blocks + 2 - KEPT);
            assertThat(before - after).isGreaterThanOrEqualTo(ofBlocks * 4 / 5);
            Results.requireValid(peer, blocks + 1);
        }
    }

    private static void restart(Peer peer) {
        peer.restart();
        while (!answers(peer)) {
            Await.looks(10);
        }
    }

    private static boolean answers(Peer peer) {
        if (peer.blocks() == 0) {
            return false;
        }
        try (Connection admin = peer.connect("Admin")) {
            return new PeerClient(admin).channels().contains(ValidChains.FIRST.name());
        } catch (CommandFailure starting) {
            return false;
        }
    }

    private static PruneResult prune(Peer peer, Consumer<String> progress) {
        PruneRequest.Builder request =
                PruneRequest.newBuilder().setChannel(ValidChains.FIRST.name()).setKeep(KEPT);
        try (Connection admin = peer.connect("Admin")) {
            return new AdminClient(admin)
                    .operate(LedgerOperation.newBuilder().setPrune(request), progress::accept)
                    .getPrune();
        }
    }

    private static long bytes(Path data, String suffix) {
        return Arrays.stream(data.resolve("ledgers/" + ValidChains.FIRST + "/chain")
                        .toFile()
                        .listFiles())
                .filter(file -> file.getName().endsWith(suffix))
                .mapToLong(File::length)
                .sum();
    }
}
