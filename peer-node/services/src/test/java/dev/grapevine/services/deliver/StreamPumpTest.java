package dev.grapevine.services.deliver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.services.ScriptedClient;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.hyperledger.fabric.protos.peer.DeliverResponse;
import org.junit.jupiter.api.Test;

class StreamPumpTest {
    @Test
    void anErrorEndsTheStreamAndStillReachesTheThread() {
        Error error = new StackOverflowError();
        List<Throwable> causes = new ArrayList<>();
        StreamPump.Source source = new StreamPump.Source() {
            @Override
            public boolean step() {
                throw error;
            }

            @Override
            public OptionalLong backlog() {
                return OptionalLong.empty();
            }

            @Override
            public void fail(RuntimeException failure) {
                causes.add(failure.getCause());
            }
        };
        StreamPump<DeliverResponse> pump = new StreamPump<>(new ScriptedClient<>(), source, Runnable::run);

        assertThatThrownBy(pump::wake).isSameAs(error);

        assertThat(causes).containsExactly(error);
    }
}
