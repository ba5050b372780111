package dev.grapevine.ledger;

import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.release.FabricReleases;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/**
 * A chain of cases with a Go peer's results. It is stored in two files: NAME.gz has the blocks, and NAME.tsv a line for each case.
 *
 * @param cases one for each block, from the genesis block on
 */
public record JudgedChain(List<Case> cases) {

    /**
     * One block.
     *
     * @param block has the Go peer's validation codes and commit hash in its metadata
     * @param snapshot the hash of the Go peer's snapshot after the block, or empty
     */
    public record Case(String description, Block block, String snapshot) {

        private String line() {
            List<String> codes = new ArrayList<>();
            ClaimedVerdict.of(block)
                    .codes()
                    .forEach(code -> codes.add(String.valueOf(TxValidationCode.forNumber(Byte.toUnsignedInt(code)))));
            return String.join("\t", Long.toString(block.getHeader().getNumber()), description, String.join(" ", codes))
                    + (snapshot.isEmpty() ? "" : "\t" + snapshot);
        }
    }

    public static JudgedChain read(Path folder, String name) throws IOException {
        List<Case> cases = new ArrayList<>();
        try (InputStream blocks = new GZIPInputStream(Files.newInputStream(folder.resolve(name + ".gz")))) {
            for (String line : Files.readAllLines(folder.resolve(name + ".tsv"))) {
                String[] columns = line.split("\t", -1);
                cases.add(new Case(columns[1], Block.parseDelimitedFrom(blocks), columns.length > 3 ? columns[3] : ""));
            }
        }
        return new JudgedChain(cases);
    }

    public void write(Path folder, String name) throws IOException {
        Files.write(folder.resolve(name + ".tsv"), lines());
        try (OutputStream blocks = new GZIPOutputStream(Files.newOutputStream(folder.resolve(name + ".gz")))) {
            for (Case each : cases) {
                each.block().writeDelimitedTo(blocks);
            }
        }
    }

    /** Returns the number, description, validation codes and snapshot hash of each case. */
    public List<String> lines() {
        return cases.stream().map(Case::line).toList();
    }

    /**
     * Validates the chain, and describes the first case whose codes, commit hash or snapshot differ from the Go peer's, or that
     * has a wrong reason for an invalid transaction.
     *
     * @param releases that of the Go peer
     * @param scratch an empty directory for the snapshots
     */
    public Optional<String> firstDifference(StateDatabase database, FabricReleases releases, Path scratch)
            throws IOException {
        ChannelId channel = ChannelConfig.ofBlock(cases.get(0).block(), SignatureProvider.fastest())
                .value()
                .channel();
        try (RocksStateStore store = RocksStateStore.temporary(channel)) {
            Replay replay = new Replay(store, database, releases, SignatureProvider.fastest(), Runnable::run);
            ReasonCheck reasons = new ReasonCheck();
            for (Case each : cases) {
                List<String> differences = new ArrayList<>();
                replay.run(List.of(each.block()).iterator(), own -> {
                    differences.addAll(ClaimedVerdict.of(each.block()).differences(own));
                    differences.addAll(reasons.faults(own));
                });
                if (!each.snapshot().isEmpty()
                        && !each.snapshot().equals(replay.snapshot(Files.createTempDirectory(scratch, "snapshot")))) {
                    differences.add("the snapshot differs");
                }
                if (!differences.isEmpty()) {
                    return Optional.of(each.line() + ": " + differences);
                }
            }
            return Optional.empty();
        }
    }
}
