package dev.grapevine.chaincode.connection;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Charge;
import dev.grapevine.base.memory.ParentBudget;
import dev.grapevine.base.memory.Quota;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.junit.jupiter.api.Test;

class OutboxTest {
    private final ParentBudget budget = new ParentBudget(4 << 20);
    private final Quota quota = budget.quota(Account.CHAINCODE);
    private final Outbox outbox = new Outbox(new NeverReady(), quota);

    private static final class NeverReady implements Outbox.Call {
        @Override
        public boolean isReady() {
            return false;
        }

        @Override
        public void write(ChaincodeMessage message) {
            throw new AssertionError("the call is not ready");
        }

        @Override
        public void finish() {}
    }

    private static ChaincodeMessage message(int size) {
        return ChaincodeMessage.newBuilder()
                .setPayload(ByteString.copyFrom(new byte[size]))
                .build();
    }

    @Test
    void aFullParentBudgetRefusesOnlyLargeMessages() {
        try (Charge others = budget.quota(Account.QUERY_PAGES).open()) {
            others.add(budget.heap());

            assertThat(outbox.offerLarge(message(100_000))).isFalse();
            assertThat(IntStream.range(0, 100).allMatch(any -> outbox.offer(message(1_000))))
                    .isTrue();
        }
        assertThat(quota.used()).isGreaterThan(100_000);

        outbox.close();

        assertThat(quota.used()).isZero();
    }
}
