package dev.grapevine.devnet.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.Base64;
import org.hyperledger.fabric.protos.peer.ChaincodeEvent;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LostEventsTest {
    private static ChaincodeEvent.Builder event(String name, String payload) {
        return ChaincodeEvent.newBuilder().setEventName(name).setPayload(ByteString.copyFromUtf8(payload));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Paid | 1 | Sent | 1 | Paid",
                "Paid | 1 | Paid | 10 | Paid",
                "Paid | 1 | Paid | 1 | ''",
                "All | [{b:1}] | All | [{a:2},{b:1}] | ''",
                "All | {count:1,items:[a]} | All | {count:2,items:[a,b]} | ''",
                "Paid | {from:a,to:a,sum:1} | Paid | {from:a,to:b,sum:2} | Paid",
                "Paid | 1 | All | {Paid:1,Sent:2} | ''"
            })
    void anEventIsLostUnlessTheLastIncludesIt(
            String name, String payload, String lastName, String lastPayload, String lost) {
        String list = " "
                + Base64.getEncoder()
                        .encodeToString(event(name, payload).build().toByteArray());

        assertThat(LostEvents.first(event(lastName, lastPayload).setTxId(list).build())
                        .toStringUtf8())
                .isEqualTo(lost);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "not-a-list", "ffffffff"})
    void anotherIdNamesNoEvent(String id) {
        assertThat(LostEvents.first(event("Paid", "1").setTxId(id).build()).toStringUtf8())
                .isEmpty();
    }
}
