package dev.grapevine.data;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.extension.DataEntries;
import dev.grapevine.proto.extension.DataNames;
import dev.grapevine.proto.extension.Extension;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Puts entries and names into as few messages as their largest size allows. */
final class MessagePacker {
    /** Half of what a message may have: certificates and the last entry come on top. */
    private static final int BYTES = 128 << 10;

    private static final int NAMES = 4_000;

    private MessagePacker() {}

    /** @param identified with the certificates of their writers */
    static List<DataEntries.Builder> of(Scope scope, Iterable<Entry> entries, boolean identified) {
        List<DataEntries.Builder> messages = new ArrayList<>();
        DataEntries.Builder current = DataEntries.newBuilder();
        Set<ByteString> identities = new LinkedHashSet<>();
        int size = BYTES;
        for (Entry entry : entries) {
            if (size >= BYTES) {
                current = DataEntries.newBuilder().setScope(scope.name());
                messages.add(current);
                identities.clear();
                size = 0;
            }
            current.addEntries(entry.claim().signed());
            size += entry.size();
            ByteString identity = entry.identity().serialized();
            if (identified && identities.add(identity)) {
                current.addIdentities(identity);
                size += identity.size();
            }
        }
        return messages;
    }

    /** Packs entries with their certificates. It divides a group only if that does not fit an empty message. */
    static List<DataEntries.Builder> ofGroups(Scope scope, List<List<Entry>> groups) {
        List<DataEntries.Builder> messages = new ArrayList<>();
        Set<Entry> together = new LinkedHashSet<>();
        Set<ByteString> identities = new HashSet<>();
        long size = 0;
        for (List<Entry> group : groups) {
            // The last entry of a message may exceed the size.
            long leading = group.stream()
                    .limit(Math.max(0, group.size() - 1))
                    .mapToLong(entry ->
                            entry.size() + entry.identity().serialized().size())
                    .sum();
            if (size + leading >= BYTES) {
                messages.addAll(of(scope, together, true));
                together.clear();
                identities.clear();
                size = 0;
            }
            for (Entry entry : group) {
                ByteString identity = entry.identity().serialized();
                size += together.add(entry) ? entry.size() : 0;
                size += identities.add(identity) ? identity.size() : 0;
            }
        }
        messages.addAll(of(scope, together, true));
        return messages;
    }

    static List<Extension> names(Scope scope, List<Long> names) {
        List<Extension> messages = new ArrayList<>();
        for (int from = 0; from < names.size(); from += NAMES) {
            messages.add(Extension.newBuilder()
                    .setDataNames(DataNames.newBuilder()
                            .setScope(scope.name())
                            .addAllNames(names.subList(from, Math.min(names.size(), from + NAMES))))
                    .build());
        }
        return messages;
    }
}
