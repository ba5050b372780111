package dev.grapevine.services.gateway.ordering;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.proto.MspId;
import dev.grapevine.services.gateway.failover.RemoteNode;
import io.grpc.Status;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NewStreamsTest {
    private static final RemoteNode ORDERER = new RemoteNode("o:1", "o:1", new MspId("OrdererMSP"), List.of());
    private static final Status CROWDED = Status.RESOURCE_EXHAUSTED.withDescription(OrderingFixture.CROWDED);

    private final NewStreams streams = new NewStreams();

    private void open(int count) {
        IntStream.range(0, count).forEach(any -> streams.opened(ORDERER));
    }

    @Test
    void anOrdererIsSparedOnlyFromItsRefusalUntilTheBurstHasEnded() {
        open(NewStreams.WHILE_CROWDED + 1);
        assertThat(streams.refusal(ORDERER)).isEmpty();

        streams.settled(ORDERER, CROWDED);
        assertThat(streams.refusal(ORDERER)).contains(CROWDED);
        streams.settled(ORDERER, Status.OK);
        assertThat(streams.refusal(ORDERER)).isEmpty();
        open(1);
        assertThat(streams.refusal(ORDERER)).contains(CROWDED);

        IntStream.range(0, NewStreams.WHILE_CROWDED).forEach(any -> streams.settled(ORDERER, Status.OK));
        open(100);
        assertThat(streams.refusal(ORDERER)).isEmpty();
    }
}
