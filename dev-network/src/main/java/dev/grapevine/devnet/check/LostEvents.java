package dev.grapevine.devnet.check;

import com.google.common.base.Splitter;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.peer.ChaincodeEvent;

/**
 * Finds an event that a later one has replaced. A shim sends only the last event, and leaves its transaction ID empty. A probe lists the
 * earlier events there, in Base64 and with spaces between them.
 */
final class LostEvents {
    private static final Pattern WORD = Pattern.compile("[\\w\\x80-\\xff]+");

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

    /** A contract that collects its events sets the growing list again and again, and loses nothing. Its order and punctuation may change. */
    private static boolean includes(ChaincodeEvent last, ChaincodeEvent earlier) {
        return words(last).containsAll(words(earlier));
    }

    private static Set<String> words(ChaincodeEvent event) {
        return Stream.of(event.getEventNameBytes(), event.getPayload())
                .flatMap(part ->
                        WORD.matcher(part.toString(StandardCharsets.ISO_8859_1)).results())
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }
}
