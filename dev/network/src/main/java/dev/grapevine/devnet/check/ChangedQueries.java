package dev.grapevine.devnet.check;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.services.gateway.ResultDifference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.GetQueryResult;
import org.hyperledger.fabric.protos.peer.GetStateByRange;

/** Decides whether a query that only the second simulation made shows that the contract is not deterministic. */
final class ChangedQueries {
    private static final Pattern NUMBER = Pattern.compile("\\d+");

    /** A Unix time, a year or a time of day, but not the number in a name such as {@code asset1000}. */
    private static final Pattern TIME = Pattern.compile("\\b\\d{4}|\\d:\\d\\d");

    private ChangedQueries() {}

    /** Describes the difference, if it counts. The transcript does not contain the request. */
    static Optional<String> difference(Transcript first, ChaincodeMessage request) {
        try {
            return switch (request.getType()) {
                case GET_STATE_BY_RANGE -> Optional.of(range(GetStateByRange.parseFrom(request.getPayload())));
                case GET_QUERY_RESULT -> richQuery(first, text(request));
                default -> Optional.empty();
            };
        } catch (InvalidProtocolBufferException malformed) {
            return Optional.empty();
        }
    }

    /** A range is part of the read set. */
    private static String range(GetStateByRange range) {
        return "only the second read the range from " + ClientText.quoted(range.getStartKeyBytes()) + " to "
                + ClientText.quoted(range.getEndKeyBytes());
    }

    /**
     * The text of a rich query is not part of the read set, so a correct contract may vary the order of its fields and alternatives. Only
     * the same query with another time counts.
     */
    private static Optional<String> richQuery(Transcript first, String query) throws InvalidProtocolBufferException {
        List<String> earlier = new ArrayList<>();
        for (Transcript.Exchange exchange : first.exchanges()) {
            if (exchange.request().getType() == ChaincodeMessage.Type.GET_QUERY_RESULT) {
                earlier.add(text(exchange.request()));
            }
        }
        if (!TIME.matcher(query).find()
                || earlier.stream().map(ChangedQueries::sortedNumbers).anyMatch(sortedNumbers(query)::equals)) {
            return Optional.empty();
        }
        return earlier.stream()
                .filter(each -> shape(each).equals(shape(query)))
                .findFirst()
                .map(each -> "the rich queries differ" + ResultDifference.firstDifference(named(each), named(query)));
    }

    private static String text(ChaincodeMessage request) throws InvalidProtocolBufferException {
        return GetQueryResult.parseFrom(request.getPayload()).getQuery();
    }

    private static String shape(String query) {
        return NUMBER.matcher(query).replaceAll("0");
    }

    private static List<String> sortedNumbers(String query) {
        return NUMBER.matcher(query).results().map(MatchResult::group).sorted().toList();
    }

    private static Map<String, ByteString> named(String query) {
        return Map.of("the text", ByteString.copyFromUtf8(query));
    }
}
