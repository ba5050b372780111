package dev.grapevine.ledger;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.ledger.reason.Reason;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.store.ValidatedBlock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/** Checks the reasons for invalid transactions against the blocks and a Go peer's codes alone, without a state database. */
public final class ReasonCheck {
    /** The transactions that the Go peer found valid and that wrote each key, its metadata included. */
    private final Map<Reason.Key, NavigableSet<Height>> writers = new HashMap<>();

    private final Map<Reason.Key, Height> lastValueWriter = new HashMap<>();

    /** Checks the next block, and describes each reason that is missing or wrong. */
    public List<String> faults(ValidatedBlock own) {
        List<String> faults = new ArrayList<>();
        ByteString codes = ClaimedVerdict.of(own.block()).codes();
        for (int index = 0; index < codes.size() && own.number() > 0; index++) {
            Height place = new Height(own.number(), index);
            ByteString entry = own.block().getData().getData(index);
            TxValidationCode code = TxValidationCode.forNumber(Byte.toUnsignedInt(codes.byteAt(index)));
            Reason reason = own.reasons().get(index);
            if (code == TxValidationCode.VALID
                    ? reason != null
                    : reason == null || !isRight(reason, code, place, entry)) {
                faults.add("transaction " + place + " is " + code + ", and its reason is " + reason);
            }
            if (code == TxValidationCode.VALID) {
                accesses(entry).forEach(access -> note(access, place));
            }
        }
        return faults;
    }

    private static Stream<KeyAccess> accesses(ByteString entry) {
        return TransactionParser.changes(entry).stream()
                .flatMap(changes -> changes.namespaces().stream())
                .flatMap(namespace ->
                        Stream.concat(Stream.of(namespace.publicKeys()), namespace.collections().stream()));
    }

    private static Reason.Key key(KeyAccess access, ByteString key) {
        return Reason.Key.of(access.space(), ClientText.key(access.space(), key));
    }

    private void note(KeyAccess access, Height place) {
        access.writes().forEach(write -> lastValueWriter.put(key(access, write.key()), place));
        Stream.concat(
                        access.writes().stream().map(KeyAccess.Write::key),
                        access.metadataWrites().stream().map(KeyAccess.MetadataWrite::key))
                .forEach(key -> writers.computeIfAbsent(key(access, key), first -> new TreeSet<>())
                        .add(place));
    }

    private boolean isRight(Reason reason, TxValidationCode code, Height place, ByteString entry) {
        boolean isConflict =
                code == TxValidationCode.MVCC_READ_CONFLICT || code == TxValidationCode.PHANTOM_READ_CONFLICT;
        return reason.code() == code
                && reason.text().matches("[A-Z]\\P{C}+\\.")
                && !reason.text().contains("explanation has failed")
                && isConflict == (reason.contended() != null)
                && (!isConflict || isRightConflict(reason, place, entry));
    }

    private boolean isRightConflict(Reason reason, Height place, ByteString entry) {
        Reason.Key key = reason.contended();
        Height winner = reason.winner();
        Optional<KeyAccess.Read> read = accesses(entry)
                .flatMap(access -> access.reads().stream()
                        .filter(one -> key(access, one.key()).equals(key)))
                .findFirst();
        if (reason.code() == TxValidationCode.MVCC_READ_CONFLICT && read.isEmpty()) {
            return false;
        }
        Height lastWriter = lastValueWriter.get(key);
        if (winner == null) {
            // Only a private key may lack a winner although a later transaction has written it.
            Height seen = read.map(KeyAccess.Read::version).orElse(null);
            return !key.collection().isEmpty() || seen == null || lastWriter == null || lastWriter.compareTo(seen) <= 0;
        }
        long distance = place.block() - winner.block();
        // A made-up namespace can reach the channel's configuration, hashes, and keys that were written under another
        // name.
        boolean isOrdinary = key.chaincode().matches("[\\w-]+");
        return winner.compareTo(place) < 0
                && reason.text().contains("transaction " + winner + " ")
                && reason.text().contains(distance == 0 ? "in the same block" : " " + distance + " block")
                && (!isOrdinary
                        || (writers.getOrDefault(key, new TreeSet<>()).contains(winner)
                                && (lastWriter == null || lastWriter.compareTo(winner) <= 0)));
    }
}
