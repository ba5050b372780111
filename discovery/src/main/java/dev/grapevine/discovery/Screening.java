package dev.grapevine.discovery;

import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Asks the application which peers it admits, between the verification of alive messages and their intake. */
final class Screening {
    private @Nullable BiConsumer<List<NetworkMember>, Consumer<Set<NetworkMember>>> filter;
    private Set<NetworkMember> admitted = Set.of();

    void use(BiConsumer<List<NetworkMember>, Consumer<Set<NetworkMember>>> chosen) {
        filter = chosen;
    }

    /** Runs {@code intake} once the application has decided. Without a filter it runs at once. */
    void screen(List<Alive> messages, Runnable intake) {
        if (filter == null || messages.isEmpty()) {
            intake.run();
            return;
        }
        filter.accept(messages.stream().map(alive -> alive.member("")).toList(), matching -> {
            admitted = matching;
            intake.run();
            admitted = Set.of();
        });
    }

    /** Returns the decision about a message whose intake is running. */
    boolean admits(Alive alive) {
        return filter == null || admitted.contains(alive.member(""));
    }
}
