package dev.grapevine.devnet.check;

import com.google.common.base.Splitter;
import com.google.common.collect.Sets;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.peer.ChaincodeEvent;

/**
 * Finds an event that a later one has replaced. A shim sends only the last event, and leaves its transaction ID empty. A probe lists the
 * earlier events there, in Base64 and with spaces between them.
 */
final class LostEvents {
    private static final Pattern WORD = Pattern.compile("[\\w\\x80-\\xff]+");
    private static final Pattern NUMBER = Pattern.compile("\\d+");

    private LostEvents() {}

    /** Returns the name of the first lost event, which is empty if there is none. */
    static ByteString first(ChaincodeEvent last) {
        try {
            for (String entry : Splitter.on(' ').omitEmptyStrings().split(last.getTxId())) {
                ChaincodeEvent earlier =
                        ChaincodeEvent.parseFrom(Base64.getDecoder().decode(entry));
                if (!includes(last, earlier)) {
                    return earlier.getEventNameBytes();
                }
            }
            return ByteString.EMPTY;
        } catch (InvalidProtocolBufferException | IllegalArgumentException notAList) {
            return ByteString.EMPTY;
        }
    }

    /**
     * A contract that collects its events sets the growing list again and again, and loses nothing. Its order and punctuation may change, and
     * so may a count or a total.
     */
    private static boolean includes(ChaincodeEvent last, ChaincodeEvent earlier) {
        List<String> now = words(last);
        List<String> before = words(earlier);
        Set<String> missing = Sets.difference(Set.copyOf(before), Set.copyOf(now));
        return missing.isEmpty()
                || (now.size() > before.size() && missing.stream().allMatch(NUMBER.asMatchPredicate()));
    }

    private static List<String> words(ChaincodeEvent event) {
        return Stream.of(event.getEventNameBytes(), event.getPayload())
                .flatMap(part ->
                        WORD.matcher(part.toString(StandardCharsets.ISO_8859_1)).results())
                .map(MatchResult::group)
                .toList();
    }
}
