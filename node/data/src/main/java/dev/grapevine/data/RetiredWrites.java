package dev.grapevine.data;

import dev.grapevine.proto.extension.DataContent;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The serial numbers of the writes to maps and sets that have been replaced or deleted. They do the work of tombstones for ever, in
 * little room: a run's numbers are consecutive, so only the writes that are still current separate the ranges.
 *
 * <p>Members exchange them as summaries, which are entries of {@link Reading#RETIRED}. A collection with a write rule has its own
 * summaries under the same rule, so a member can retire only what it could delete.
 *
 * <p>While a returning member catches up, it never shows a value that its source knew to be deleted. A member that may
 * write a collection can also fill its summaries, and deletions then last only as long as their tombstones.
 */
final class RetiredWrites {
    private static final String PREFIX = Reading.RETIRED.collection("");
    private static final int BUCKET_SHIFT = 57;
    private static final List<String> KEYS =
            IntStream.range(0, 64).mapToObj(Integer::toString).toList();

    private final Logger log = LoggerFactory.getLogger(RetiredWrites.class);
    private final WriteRules rules;
    private final int maxBytes;
    private final Map<Bucket, SerialRanges> buckets = new LinkedHashMap<>();
    private final Set<Bucket> unsaved = new LinkedHashSet<>();
    private final Map<String, Long> lastSerials = new HashMap<>();
    private boolean hasWarned;

    /** @param rule the collection whose write rule applies, or empty for all collections that have none */
    private record Bucket(String rule, int number) {}

    RetiredWrites(WriteRules rules, DataLimits limits) {
        this.rules = rules;
        this.maxBytes = limits.valueBytes();
    }

    /** Returns the collection whose write rule applies to the entries of a collection. */
    static String governing(String collection) {
        return collection.startsWith(PREFIX) ? collection.substring(PREFIX.length()) : collection;
    }

    private String ruleOf(String collection) {
        return rules.policies().containsKey(collection) ? collection : "";
    }

    private Bucket bucket(String collection, long serial) {
        return new Bucket(ruleOf(collection), (int) (serial >>> BUCKET_SHIFT));
    }

    private SerialRanges ranges(Bucket bucket) {
        return buckets.computeIfAbsent(bucket, first -> new SerialRanges(maxBytes));
    }

    /** Returns the serial number for this member's next write. A refused write does not use it up. */
    long nextSerial(String collection, RandomGenerator random) {
        long serial = lastSerials.getOrDefault(ruleOf(collection), -1L) + 1;
        while (serial <= 0 || contains(collection, serial)) {
            serial = random.nextLong() >>> 1;
        }
        if (isCrowded(collection, serial)) {
            long other = random.nextLong(1, Long.MAX_VALUE);
            return isCrowded(collection, other) || contains(collection, other) ? serial : other;
        }
        return serial;
    }

    private boolean isCrowded(String collection, long serial) {
        SerialRanges ranges = buckets.get(bucket(collection, serial));
        return ranges != null && ranges.isHalfFull();
    }

    /** Notes a new write of this member. */
    void used(Entry entry) {
        if (entry.claim().hasSerial()) {
            lastSerials.put(ruleOf(entry.collection()), entry.claim().serial());
        }
    }

    boolean contains(UnverifiedEntry claim) {
        return claim.reading().hasDeletions() && contains(claim.content().getName(), claim.serial());
    }

    private boolean contains(String collection, long serial) {
        SerialRanges ranges = buckets.get(bucket(collection, serial));
        return ranges != null && ranges.contains(serial);
    }

    /** Retires a write, and returns false if there is no room for that. */
    boolean add(UnverifiedEntry claim) {
        long serial = claim.serial();
        Bucket bucket = bucket(claim.content().getName(), serial);
        if (ranges(bucket).add(serial, serial + 1)) {
            unsaved.add(bucket);
        }
        boolean isRetired = contains(claim);
        if (!isRetired && !hasWarned) {
            hasWarned = true;
            log.warn(
                    "The record of deleted shared data is full, so some deletions last only as long as their tombstones: scope={}",
                    claim.content().getScope());
        }
        return isRetired;
    }

    /** Adds the numbers of a summary. */
    void merge(DataContent summary) {
        String rule = governing(summary.getName());
        Bucket bucket = new Bucket(rule, KEYS.indexOf(summary.getKey()));
        if (bucket.number() >= 0 && rule.equals(ruleOf(rule)) && ranges(bucket).addAll(summary.getValue())) {
            unsaved.add(bucket);
        }
    }

    List<DataContent> summaries() {
        return buckets.keySet().stream().map(this::summary).toList();
    }

    boolean hasUnsaved() {
        return !unsaved.isEmpty();
    }

    /** Returns the summaries that have changed since the last call. */
    List<DataContent> takeUnsaved() {
        List<DataContent> changed = unsaved.stream().map(this::summary).toList();
        unsaved.clear();
        return changed;
    }

    private DataContent summary(Bucket bucket) {
        return DataContent.newBuilder()
                .setName(PREFIX + bucket.rule())
                .setKey(KEYS.get(bucket.number()))
                .setValue(ranges(bucket).encode())
                .build();
    }
}
