package dev.grapevine.data.lease;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.api.PublicApi;
import dev.grapevine.proto.extension.DataLease;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The member that holds a lease.
 *
 * @param token the {@linkplain Lease#token fencing token}
 */
@PublicApi
public record Holder(PkiId peer, long token) {
    /** The peer to which more than half of the voters have given their word, if they have all given it to one. */
    static Optional<Holder> of(Collection<DataLease> refusals, int voters) {
        Map<ByteString, List<DataLease>> words = refusals.stream()
                .filter(refusal -> !refusal.getHolder().isEmpty())
                .collect(Collectors.groupingBy(DataLease::getHolder));
        return words.entrySet().stream()
                .filter(word -> 2 * word.getValue().size() > voters)
                .map(word -> new Holder(
                        new PkiId(word.getKey()),
                        word.getValue().stream()
                                .mapToLong(DataLease::getToken)
                                .max()
                                .orElse(0)))
                .findFirst();
    }
}
