package dev.grapevine.comm.grpc.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import org.junit.jupiter.api.Test;

class DialFaultsTest {
    private static boolean isRefused(Throwable cause) {
        return DialFaults.isRefused(Status.UNAVAILABLE.withCause(cause));
    }

    @Test
    void aRefusalIsRecognisedInAnyLanguage() {
        assertThat(isRefused(new ConnectException("Verbindungsaufbau abgelehnt")))
                .isTrue();
        assertThat(isRefused(
                        new ConnectException("finishConnect(..) failed with error(-111): Verbindungsaufbau abgelehnt")))
                .isTrue();
    }

    @Test
    void otherFailuresAreNoRefusal() {
        assertThat(isRefused(new ConnectTimeoutException("connection timed out: refused.example")))
                .isFalse();
        assertThat(isRefused(new ConnectException("connect(..) failed with error(-13): Keine Berechtigung")))
                .isFalse();
        assertThat(isRefused(new NoRouteToHostException())).isFalse();
    }
}
