package dev.grapevine.ledger.simulator;

import static com.google.protobuf.ByteString.EMPTY;
import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.conflict.MerkleSummary;
import dev.grapevine.ledger.conflict.ReadSequence;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.form.RangeQuery;
import dev.grapevine.ledger.state.EntryCursor;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.KeyedEntry;
import dev.grapevine.ledger.state.StateEntry;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.RangeQueryInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RangeScanTest {
    /** A leaf has 51 results, and 51 leaves make a hash of the next level. */
    @ParameterizedTest
    @ValueSource(ints = {1, 50, 51, 52, 102, 103, 2550, 2551, 2601, 2602})
    void recordsWhatValidationComputesFromTheSameResults(int count) {
        List<KeyAccess.Read> reads = IntStream.range(0, count)
                .mapToObj(number -> new KeyAccess.Read(copyFromUtf8("k" + (10_000 + number)), new Height(number, 1)))
                .toList();
        KeyCursor keys = EntryCursor.of(IntStream.range(0, count)
                .mapToObj(number -> new KeyedEntry(
                        reads.get(number).key(), new StateEntry(copyFromUtf8("v"), EMPTY, new Height(number, 1))))
                .iterator());

        RangeQueryInfo record;
        try (RangeScan range = new RangeScan(keys, EMPTY, EMPTY, null, new SetSize(0))) {
            reads.forEach(read -> assertThat(range.next()).isTrue());
            record = range.record();
        }

        assertThat(record.getEndKeyBytes()).isEqualTo(reads.getLast().key());
        assertThat(record.getRawReads().getKvReadsCount()).isEqualTo(count <= 50 ? count : 0);
        assertThat(Optional.of(record.getReadsMerkleHashes())
                        .filter(summary -> record.hasReadsMerkleHashes())
                        .map(summary -> new RangeQuery.Summary(
                                summary.getMaxDegree(), summary.getMaxLevel(), summary.getMaxLevelHashesList())))
                .isEqualTo(MerkleSummary.of(50, ReadSequence.of(reads)));
    }
}
