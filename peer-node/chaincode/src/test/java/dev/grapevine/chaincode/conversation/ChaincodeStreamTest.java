package dev.grapevine.chaincode.conversation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.proto.Meters;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.junit.jupiter.api.Test;

class ChaincodeStreamTest {
    private final List<ChaincodeMessage.Type> said = new ArrayList<>();
    private boolean closed;

    private final ChaincodeStream stream = new ChaincodeStream(
            new PackageId("basic_1.0:00ff"), StreamSettings.of(Protocol.V3, Meters.NONE), new ChaincodeStream.Wire() {
                @Override
                public void send(ChaincodeMessage message) {
                    said.add(message.getType());
                }

                @Override
                public void close() {
                    closed = true;
                }
            });

    private static ChaincodeMessage message(ChaincodeMessage.Type type) {
        return ChaincodeMessage.newBuilder()
                .setType(type)
                .setTxid("t1")
                .setChannelId("lab")
                .build();
    }

    private void register(String name) {
        stream.receive(message(ChaincodeMessage.Type.REGISTER).toBuilder()
                .setPayload(ChaincodeID.newBuilder().setName(name).build().toByteString())
                .build());
    }

    @Test
    void aChaincodeThatRegistersIsReady() {
        register("basic_1.0:00ff");

        assertThat(said).containsExactly(ChaincodeMessage.Type.REGISTERED, ChaincodeMessage.Type.READY);
        assertThat(stream.ready()).isCompletedWithValue(stream);
    }

    @Test
    void aChaincodeThatRunsUnderAnotherIdIsNamedAtOnce() {
        register("basic_1.0:1111");

        assertThat(closed).isTrue();
        assertThatThrownBy(() -> stream.ready().join())
                .hasRootCauseInstanceOf(EndorsementException.class)
                .hasMessageContaining("runs as 'basic_1.0:1111', but was installed as 'basic_1.0:00ff'");
    }

    @Test
    void aRequestOfATransactionThatIsOverGetsAnError() {
        register("basic_1.0:00ff");
        said.clear();

        stream.receive(message(ChaincodeMessage.Type.GET_STATE));
        stream.receive(message(ChaincodeMessage.Type.COMPLETED));

        assertThat(said).containsExactly(ChaincodeMessage.Type.ERROR);
        assertThat(closed).isFalse();
    }

    @Test
    void aFloodOutsideOfTransactionsEndsTheStream() {
        register("basic_1.0:00ff");

        for (int count = 0; count < ChaincodeStream.MAX_STRAY_MESSAGES; count++) {
            stream.receive(message(ChaincodeMessage.Type.KEEPALIVE));
        }
        assertThat(closed).isFalse();
        stream.receive(message(ChaincodeMessage.Type.GET_STATE));

        assertThat(stream.ended().getNow("")).contains("messages outside of transactions");
    }

    @Test
    void aSecondRegistrationEndsTheStream() {
        register("basic_1.0:00ff");
        register("basic_1.0:00ff");

        assertThat(closed).isTrue();
        assertThat(stream.isOpen()).isFalse();
    }
}
