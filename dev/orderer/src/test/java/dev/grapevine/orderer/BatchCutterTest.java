package dev.grapevine.orderer;

import static dev.grapevine.base.Inputs.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.config.OrdererSection.BatchLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BatchCutterTest {
    private static final BatchLimits LIMITS = new BatchLimits(3, 10_000, 100, Duration.ofSeconds(2));

    private final BatchCutter cutter = new BatchCutter();

    @Test
    void cutsAtTheMaximalCount() {
        assertThat(add(1)).isEmpty();
        assertThat(add(1)).isEmpty();
        assertThat(sizes(add(1))).containsExactly(List.of(1L, 1L, 1L));
        assertThat(cutter.isEmpty()).isTrue();
    }

    @Test
    void cutsBeforeATransactionThatWouldExceedThePreferredSize() {
        assertThat(add(60)).isEmpty();
        assertThat(sizes(add(60))).containsExactly(List.of(60L));
        assertThat(sizes(List.of(cutter.cut()))).containsExactly(List.of(60L));
    }

    @Test
    void aTransactionLargerThanThePreferredSizeIsAloneInItsBlock() {
        add(1);

        assertThat(sizes(add(101))).containsExactly(List.of(1L), List.of(101L));
        assertThat(cutter.isEmpty()).isTrue();
    }

    @Test
    void keepsEveryTransactionOnceInOrderAndEveryBatchWithinLimits() {
        forAll(inputs -> {
            List<Integer> sizes = inputs.list(() -> inputs.integer(1, 150));
            BatchCutter fresh = new BatchCutter();
            List<List<PendingEnvelope>> batches = new ArrayList<>();
            sizes.forEach(size -> batches.addAll(fresh.add(pending(size), LIMITS)));
            if (!fresh.isEmpty()) {
                batches.add(fresh.cut());
            }

            assertThat(batches.stream().flatMap(List::stream).map(one -> (int) one.size()))
                    .containsExactlyElementsOf(sizes);
            assertThat(batches).allSatisfy(batch -> {
                assertThat(batch).hasSizeBetween(1, 3);
                assertThat(batch.size() == 1
                                || batch.stream()
                                                .mapToLong(PendingEnvelope::size)
                                                .sum()
                                        <= 100)
                        .isTrue();
            });
        });
    }

    private List<List<PendingEnvelope>> add(int size) {
        return cutter.add(pending(size), LIMITS);
    }

    private static PendingEnvelope pending(int size) {
        return new PendingEnvelope(ByteString.EMPTY, size, answer -> {});
    }

    private static List<List<Long>> sizes(List<List<PendingEnvelope>> batches) {
        return batches.stream()
                .map(batch -> batch.stream().map(PendingEnvelope::size).toList())
                .toList();
    }
}
