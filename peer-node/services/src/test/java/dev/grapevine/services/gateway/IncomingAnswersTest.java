package dev.grapevine.services.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.services.gateway.failover.RemoteNode;
import io.grpc.ClientStreamTracer;
import io.grpc.ClientStreamTracer.StreamInfo;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class IncomingAnswersTest {
    private final IncomingAnswers coming = new IncomingAnswers(100);
    private final List<String> givenUp = new ArrayList<>();

    private ClientStreamTracer answerOf(String address) {
        RemoteNode node = new RemoteNode(address, address, TestGateway.ORG1, List.of());
        return coming.watch(node, () -> givenUp.add(address))
                .newClientStreamTracer(StreamInfo.newBuilder().build(), new Metadata());
    }

    @Test
    void countsWhatStillComesOfAnAnswerThatWasGivenUpByItself() {
        ClientStreamTracer first = answerOf("first:7051");
        first.inboundWireSize(101);
        first.inboundWireSize(1);
        first.streamClosed(Status.CANCELLED);
        ClientStreamTracer second = answerOf("second:7051");

        second.inboundWireSize(100);
        assertThat(givenUp).containsExactly("first:7051");
        second.inboundWireSize(1);

        assertThat(givenUp).containsExactly("first:7051", "second:7051");
    }
}
