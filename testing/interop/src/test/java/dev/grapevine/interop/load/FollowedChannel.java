package dev.grapevine.interop.load;

import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.crypto.release.FabricReleases;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.GoRelease;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.Replay;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.state.WorldState;
import dev.grapevine.ledger.store.MemoryStateStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.LongStream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/**
 * The channel as a Go peer has it, validated here as well: whoever makes transactions knows the world state by it. What peers say of
 * each block is compared.
 */
final class FollowedChannel {
    private static final int AT_ONCE = 20;

    private final MemoryStateStore state = new MemoryStateStore();
    private final Replay replay;
    private final Map<TxValidationCode, Integer> codes = new EnumMap<>(TxValidationCode.class);
    private final List<String> differences = new ArrayList<>();
    private final Path different;
    private int interruptions;
    private final LabPeer reference;
    private final List<LabPeer> others;

    /**
     * Begins with the genesis block.
     *
     * @param reference a Go peer
     * @param different where blocks with differences are kept
     */
    FollowedChannel(LabPeer reference, List<LabPeer> others, Path different) {
        this(reference, others, different, StateDatabase.LEVELDB);
    }

    FollowedChannel(LabPeer reference, List<LabPeer> others, Path different, StateDatabase database) {
        this.replay = new Replay(
                state,
                database,
                FabricReleases.of(GoRelease.given()),
                SignatureProvider.fastest(),
                ForkJoinPool.commonPool());
        this.different = different;
        this.reference = reference;
        this.others = others;
    }

    WorldState state() {
        return state;
    }

    long height() {
        return state.savepoint().height();
    }

    /** How many transactions there were of each code. */
    Map<TxValidationCode, Integer> codes() {
        return codes;
    }

    /**
     * Takes the blocks that all peers have by now, and compares their codes and commit hashes. A peer that is too busy to answer is
     * asked again next time.
     */
    void follow() {
        long height = Math.min(
                reference.height(),
                others.stream().mapToLong(LabPeer::height).min().orElse(Long.MAX_VALUE));
        try {
            for (long first = height(); first < height; first += AT_ONCE) {
                follow(first, Math.min(height, first + AT_ONCE));
            }
        } catch (CommandFailure busy) {
            interruptions++;
        }
    }

    private void follow(long first, long end) {
        List<Block> blocks = blocks(reference, first, end);
        List<List<Block>> same =
                others.stream().map(other -> blocks(other, first, end)).toList();
        replay.run(blocks.iterator(), own -> {
            own.codes().forEach(code -> codes.merge(TxValidationCode.forNumber(code & 0xff), 1, Integer::sum));
            note("the replay", own.block(), ClaimedVerdict.of(own.block()).differences(own));
        });
        for (int other = 0; other < others.size(); other++) {
            for (int index = 0; index < blocks.size(); index++) {
                Block block = blocks.get(index);
                ClaimedVerdict verdict = ClaimedVerdict.of(same.get(other).get(index));
                note(others.get(other).name(), block, ClaimedVerdict.of(block).differences(verdict));
            }
        }
    }

    /** How often a peer did not answer. */
    int interruptions() {
        return interruptions;
    }

    /** Keeps the block, so that what went wrong can be looked into. */
    private void note(String who, Block block, List<String> found) {
        if (found.isEmpty()) {
            return;
        }
        long number = block.getHeader().getNumber();
        differences.add("block " + number + ", " + reference + " and " + who + ": " + found);
        try {
            Files.createDirectories(different);
            Files.write(different.resolve(number + ".block"), block.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The differences so far. A commit hash covers all blocks before it, so that after one difference all hashes differ. */
    List<String> differences() {
        return differences;
    }

    private static List<Block> blocks(LabPeer peer, long first, long end) {
        return peer.ask(client -> LongStream.range(first, end)
                .mapToObj(number -> client.block(FabricNetwork.CHANNEL, number))
                .toList());
    }

    /** The hash of a snapshot after the last block that was followed. */
    String snapshot(Path folder) {
        try {
            return replay.snapshot(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
