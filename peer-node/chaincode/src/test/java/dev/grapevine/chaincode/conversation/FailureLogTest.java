package dev.grapevine.chaincode.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FailureLogTest {
    @Test
    void anOverloadGetsAFewLinesInEachPeriod() {
        AtomicLong now = new AtomicLong();
        FailureLog log = new FailureLog(now::get);

        for (int period = 0; period < 2; period++) {
            assertThat(IntStream.range(0, 1000).filter(id -> log.add("shop", "tx" + id, "busy")))
                    .hasSize(FailureLog.LINES);
            now.addAndGet(FailureLog.PERIOD.toNanos());
        }
    }
}
