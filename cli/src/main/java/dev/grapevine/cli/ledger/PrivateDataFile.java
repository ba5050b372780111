package dev.grapevine.cli.ledger;

import com.google.protobuf.ByteString;
import dev.grapevine.base.json.GoJson;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.privatedata.TransactionSets;
import dev.grapevine.ledger.pvtstore.ReplayedPrivateData;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.store.ValidatedBlock;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.ledger.rwset.TxPvtReadWriteSet;

/** The private data for a replayed chain: a line of JSON for each transaction, with {@code block}, {@code transaction} and {@code data}. */
final class PrivateDataFile {
    private final Map<Long, List<Line>> byBlock = new HashMap<>();
    /** Sets that have not matched so far. A peer's copy lacks the keys that were purged later, and matches after that purge. */
    private final Map<SetId, ByteString> unmatched = new TreeMap<>();

    /** @param channel empty if the line names none */
    private record Line(String channel, Map<SetId, ByteString> sets) {}

    /** @throws CommandFailure if the file cannot be read or a line is malformed; the message never quotes the line */
    PrivateDataFile(Path file) {
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            int number = 1;
            for (String line = lines.readLine(); line != null; line = lines.readLine(), number++) {
                if (!line.isBlank() && !add(line)) {
                    throw new CommandFailure(
                            "line " + number + " of " + file
                                    + " is not JSON with the numbers 'block' and 'transaction', and with 'data': a rwset.TxPvtReadWriteSet in base64");
                }
            }
        } catch (IOException e) {
            throw new CommandFailure("cannot read " + file, e);
        }
    }

    private boolean add(String text) {
        try {
            GoJson line = GoJson.parse("line", ByteString.copyFromUtf8(text));
            if (line.field("block").kind() == GoJson.Kind.NULL
                    || line.field("transaction").kind() == GoJson.Kind.NULL
                    || line.field("data").kind() == GoJson.Kind.NULL) {
                return false;
            }
            Height place = new Height(
                    line.field("block").uint64(), line.field("transaction").uint64());
            TxPvtReadWriteSet sets = TxPvtReadWriteSet.parseFrom(
                    Base64.getDecoder().decode(line.field("data").string()));
            byBlock.computeIfAbsent(place.block(), first -> new ArrayList<>())
                    .add(new Line(line.field("channel").string(), TransactionSets.split(place, sets)));
            return true;
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }

    /** Gives the state the sets of the block that it has just committed. Lines of other channels are skipped. */
    void apply(ValidatedBlock block, ChannelConfig config, ReplayedPrivateData state) {
        if (block.privateSets().stream()
                .flatMap(set -> set.hashes().writes().stream())
                .anyMatch(KeyAccess.Write::isPurge)) {
            unmatched.entrySet().removeIf(set -> state.offer(set.getKey(), set.getValue(), config));
        }
        for (Line line : Objects.requireNonNullElse(byBlock.remove(block.number()), List.<Line>of())) {
            if (line.channel().isEmpty()
                    || line.channel().equals(config.channel().name())) {
                line.sets().forEach((id, set) -> {
                    if (!state.offer(id, set, config)) {
                        unmatched.put(id, set);
                    }
                });
            }
        }
    }

    /** The sets that do not match the hashes in their blocks. */
    Set<SetId> unmatched() {
        return unmatched.keySet();
    }
}
