package dev.grapevine.data.lease;

import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.DataLease;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;

/**
 * Counts the responses to one request, with one vote for each name. It discards the response of a disk whose successor
 * any response mentions. If several hosts of a name remain, the name agrees only if all their responses do.
 */
final class Ballot {
    private static final Comparator<DataLease> OBJECTION = Comparator.comparing(DataLease::getVeto)
            .thenComparing(response -> !response.getHolder().isEmpty())
            .thenComparing(response -> !response.getGranted());

    private final List<String> names;
    private final Map<PkiId, String> asked;
    private final Map<PkiId, DataLease> responses = new LinkedHashMap<>();

    /**
     * @param names the voters in the order of the request
     * @param asked the live members that have these names
     */
    Ballot(List<String> names, Map<PkiId, String> asked) {
        this.names = names;
        this.asked = asked;
    }

    List<String> names() {
        return names;
    }

    Set<PkiId> asked() {
        return asked.keySet();
    }

    /** Adds a response, and returns whether its sender was asked. */
    boolean add(DataLease response, PkiId from) {
        if (asked.containsKey(from)) {
            responses.put(from, response);
        }
        return asked.containsKey(from);
    }

    boolean haveAllResponded() {
        return responses.size() == asked.size();
    }

    boolean hasResponded(String name) {
        return responses.keySet().stream().map(asked::get).anyMatch(name::equals);
    }

    /** Returns the response that counts for each name. */
    Map<String, DataLease> votes() {
        Map<String, DataLease> votes = new LinkedHashMap<>();
        asked.forEach((peer, name) -> {
            DataLease response = responses.get(peer);
            if (response != null && isCurrent(response, names.indexOf(name))) {
                votes.merge(name, response, BinaryOperator.maxBy(OBJECTION));
            }
        });
        return votes;
    }

    private boolean isCurrent(DataLease response, int index) {
        long generation = knows(response, index) ? response.getGenerations(index) : Generations.EARLIER_REPLACEMENT;
        return responses.values().stream()
                .noneMatch(other -> knows(other, index) && other.getGenerations(index) > generation);
    }

    private boolean knows(DataLease response, int index) {
        return index >= 0 && response.getGenerationsCount() == names.size();
    }

    long granted() {
        return votes().values().stream().filter(DataLease::getGranted).count();
    }

    /** Returns the number of names that have agreed or may still agree. */
    long possible() {
        Map<String, DataLease> votes = votes();
        return asked.entrySet().stream()
                .filter(host -> !responses.containsKey(host.getKey())
                        || votes.getOrDefault(host.getValue(), DataLease.getDefaultInstance())
                                .getGranted())
                .map(Map.Entry::getValue)
                .distinct()
                .count();
    }
}
