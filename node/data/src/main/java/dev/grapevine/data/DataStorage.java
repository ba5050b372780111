package dev.grapevine.data;

import dev.grapevine.proto.extension.DataEntries;
import dev.grapevine.proto.extension.LeaseVotes;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Keeps shared data over a restart. Runs on workers, never twice at the same time for one scope, or for votes. */
public interface DataStorage {
    /** Returns the entries that were saved last, as far as they can be read. */
    List<DataEntries> load(Scope scope);

    /**
     * Passes the same entries to a reader, without holding all of them in memory.
     *
     * @throws java.io.UncheckedIOException if a read has failed; the caller tries again later, and saves nothing until then
     */
    default void replay(Scope scope, Consumer<DataEntries> reader) {
        load(scope).forEach(reader);
    }

    /** Replaces what was saved. After an unchecked exception the caller tries again later. */
    void save(Scope scope, List<DataEntries> entries);

    /** Adds to what this run has saved, durably. After an unchecked exception the caller uses {@link #save} next. */
    default void append(Scope scope, List<DataEntries> entries) {
        save(scope, Stream.concat(load(scope).stream(), entries.stream()).toList());
    }

    /** Keeps what was saved for an operator, as far as that is possible, because it was not loaded completely. */
    default void keepCopy(Scope scope) {}

    /** Stores entries that the member no longer uses where an operator can find them. */
    default void setAside(Scope scope, List<DataEntries> entries) {
        append(new Scope("aside/" + scope.name()), entries);
    }

    /** Returns the votes that were saved last; none if that never happened. Only this peer has them. */
    LeaseVotes loadVotes() throws IOException;

    /** Replaces the votes that were saved; they survive a loss of power from then on. */
    void saveVotes(LeaseVotes votes) throws IOException;
}
