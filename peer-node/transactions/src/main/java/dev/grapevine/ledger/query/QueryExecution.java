package dev.grapevine.ledger.query;

import dev.grapevine.proto.api.PublicApi;
import java.util.Locale;
import java.util.Optional;

/**
 * How a query was executed.
 *
 * @param index the name of the index whose order the results have
 * @param documentsRead how many documents were tested against the selector
 * @param results how many results were taken
 * @param betterIndex the definition of an index with which the query would read fewer documents
 * @param ignoresUseIndex whether the query names an index that does not exist or cannot serve it
 */
@PublicApi
public record QueryExecution(
        String index,
        Access access,
        long documentsRead,
        long results,
        Optional<String> betterIndex,
        boolean ignoresUseIndex) {
    /** How the documents were found. */
    public enum Access {
        /** A declared index was read. */
        INDEX,
        /** A range of keys was read. */
        KEY_RANGE,
        /** Documents were read from the first key on, because no index fits. */
        FULL_SCAN,
        /** All documents were read and the matches sorted, because the index is still being built. */
        SORTED_SCAN,
        /** Nothing was read, because the selector contradicts itself. */
        NONE;

        /** The name in metrics and in the output of commands. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
