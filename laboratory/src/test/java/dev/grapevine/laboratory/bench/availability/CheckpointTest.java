package dev.grapevine.laboratory.bench.availability;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.util.Set;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.gateway.ChaincodeEventsResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckpointTest {
    private final Checkpoint checkpoint = new Checkpoint(5);

    @Test
    void aListenerResumesAfterItsLastEvent() {
        receive(7, "a", "b");

        assertThat(checkpoint.resumption().getStartPosition().getSpecified().getNumber())
                .isEqualTo(7);
        assertThat(checkpoint.resumption().getAfterTransactionId()).isEqualTo("b");
    }

    @Test
    void missedAndRepeatedEventsAreCounted() {
        receive(5, "a", "of a call that timed out");
        receive(5, "a");

        assertThat(checkpoint.missed(Set.of("a", "b", "c"))).isEqualTo(2);
        assertThat(checkpoint.repeated()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"CANCELLED, true", "OK, true", "UNAVAILABLE, false"})
    void aListenerStopsWhereFabricsSamplesDo(Status.Code code, boolean stops) {
        checkpoint.ended(code.toStatus());

        assertThat(checkpoint.isStopped()).isEqualTo(stops);
    }

    private void receive(long block, String... transactions) {
        ChaincodeEventsResponse.Builder response =
                ChaincodeEventsResponse.newBuilder().setBlockNumber(block);
        Stream.of(transactions).forEach(id -> response.addEventsBuilder().setTxId(id));
        checkpoint.receive(response.build());
    }
}
