package dev.grapevine.comm.grpc.admission;

import dev.grapevine.proto.Rejection;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** A large request that takes heap or disk space, and that may be evicted until it is read. */
interface Upload {
    String host();

    /** Returns a number that is higher for a request that has begun later. */
    long number();

    /** Returns whether its bytes have stopped arriving although it is incomplete, or it has waited for so long that it goes last. */
    boolean isStalled();

    /** Ends the call with a status that says why. Any thread may call it. */
    void refuse(Rejection why);

    /**
     * Chooses the upload to evict. A stalled one goes first, and otherwise the newest one of the host that holds the most beside its oldest. Size
     * alone must not decide, because the largest upload is the one that is nearest to its end.
     *
     * @param bytes the space that each candidate takes
     */
    static <U extends Upload> Optional<U> victim(Collection<U> candidates, ToLongFunction<U> bytes) {
        List<U> byAge = candidates.stream()
                .sorted(Comparator.comparingLong(Upload::number))
                .toList();
        Map<String, Long> besideOldest = new HashMap<>();
        for (U upload : byAge) {
            if (upload.isStalled()) {
                return Optional.of(upload);
            }
            besideOldest.compute(upload.host(), (host, sum) -> sum == null ? 0 : sum + bytes.applyAsLong(upload));
        }
        return byAge.stream()
                .max(Comparator.comparingLong((U upload) -> besideOldest.getOrDefault(upload.host(), 0L))
                        .thenComparingLong(Upload::number));
    }
}
