package dev.grapevine.comm.grpc.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.proto.large.LargeArrays;
import dev.grapevine.proto.memory.Account;
import dev.grapevine.proto.memory.Quota;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ArrivingFramesTest {
    private static final long LIMIT = 2L * LargeArrays.LARGE;

    private final ArrivingFrames budget = new ArrivingFrames(Quota.separate(Account.ARRIVING_FRAMES, LIMIT));
    private final List<String> ended = new ArrayList<>();

    private ArrivingFrames.Account stream(String name, long bytes) {
        ArrivingFrames.Account account = budget.open(() -> ended.add(name));
        account.received(bytes);
        return account;
    }

    @Test
    void theOldestMessageGoesOnAndTheOthersShareTheLimit() {
        ArrivingFrames.Account oldest = stream("oldest", LIMIT);
        stream("second", LIMIT);
        stream("small", LargeArrays.LARGE - 1);
        stream("third", LargeArrays.LARGE).received(LIMIT);
        oldest.received(LIMIT);
        assertThat(ended).containsExactly("third");

        oldest.taken();
        stream("fourth", LIMIT);
        assertThat(ended).containsExactly("third");
    }
}
