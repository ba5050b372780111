package dev.grapevine.comm.grpc.admission;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ServicePlacesTest {
    private static final String ENDORSE = "gateway.Gateway/Endorse";

    private final ServicePlaces places = new ServicePlaces(500);

    private long admitted(int calls, String method, String chaincode) {
        return IntStream.range(0, calls)
                .filter(call -> places.take(method, chaincode))
                .count();
    }

    @Test
    void aFullGatewayRefusesNewTransactionsBeforeTheEndorsedOnes() {
        assertThat(admitted(1000, ENDORSE, "shop")).isEqualTo(500);
        assertThat(admitted(300, "gateway.Gateway/Submit", null)).isEqualTo(300);
        assertThat(admitted(300, "gateway.Gateway/CommitStatus", null)).isEqualTo(200);
    }

    @Test
    void oneChaincodeGetsTheWholeLimitAndNoMore() {
        assertThat(admitted(1000, ENDORSE, "shop")).isEqualTo(500);

        places.release("shop");

        assertThat(admitted(1000, ENDORSE, "shop")).isOne();
    }

    @Test
    void chaincodesThatHangBesideListenersLeaveRoomForAnother() {
        assertThat(admitted(200, "gateway.Gateway/ChaincodeEvents", null)).isEqualTo(200);
        assertThat(admitted(1000, ENDORSE, "hangs")).isEqualTo(300);
        assertThat(admitted(1000, ENDORSE, "hangs-too")).isEqualTo(63);

        assertThat(admitted(1000, ENDORSE, "shop")).isEqualTo(31);
    }

    @Test
    void slowCommitsDoNotOpenTheReserve() {
        assertThat(admitted(499, "gateway.Gateway/CommitStatus", null)).isEqualTo(499);

        assertThat(admitted(1000, ENDORSE, "shop")).isOne();
    }

    @Test
    void inventedNamesGetNoMoreThanTheReserve() {
        assertThat(IntStream.range(0, 1000).filter(name -> places.take(ENDORSE, "name" + name)))
                .hasSize(625);
    }
}
