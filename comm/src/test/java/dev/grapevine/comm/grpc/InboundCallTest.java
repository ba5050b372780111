package dev.grapevine.comm.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class InboundCallTest {
    @Test
    void aClientIsNotLateWhileItsCallWaitsForAThread() {
        InboundConnections connections = new InboundConnections(AdmissionLimits.ofProcess(), (from, why) -> {});
        InboundCall call = new InboundCall(
                connections, new InboundConnection("/127.0.0.1:1", () -> {}), false, status -> {}, () -> true);

        call.execute(() -> {}, busy -> {});

        assertThat(call.waited()).isZero();
    }
}
