package dev.grapevine.proto;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SigningQueueTest {
    private final VirtualTime time = new VirtualTime(1);
    private final VirtualTime.Node loop = time.newNode();
    private final List<String> results = new ArrayList<>();
    private final Map<String, CompletableFuture<ByteString>> requested = new HashMap<>();
    private final SigningQueue remote = new SigningQueue(loop, new PayloadSigner() {
        @Override
        public ByteString sign(ByteString payload) {
            throw new AssertionError("the loop must not wait");
        }

        @Override
        public CompletableFuture<ByteString> signAsync(ByteString payload, boolean urgent) {
            return requested.computeIfAbsent(payload.toStringUtf8(), absent -> new CompletableFuture<>());
        }
    });

    private void sign(SigningQueue queue, String text) {
        queue.sign(ByteString.copyFromUtf8(text))
                .then(signature -> results.add(text), failure -> results.add("no " + text));
    }

    @Test
    void aKeyInMemorySignsAtOnce() {
        sign(new SigningQueue(loop, payload -> payload), "a");

        assertThat(results).containsExactly("a");
    }

    @Test
    void resultsAndFailuresOfARemoteKeyArriveInTheOrderOfTheRequests() {
        List.of("a", "b", "c").forEach(text -> sign(remote, text));
        requested.get("c").complete(ByteString.EMPTY);
        requested.get("b").completeExceptionally(new IllegalStateException());
        time.runFor(Duration.ofSeconds(1));
        assertThat(results).isEmpty();

        requested.get("a").complete(ByteString.EMPTY);
        time.runFor(Duration.ofSeconds(1));
        assertThat(results).containsExactly("a", "no b", "c");
    }
}
