package dev.grapevine.services.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.services.MemoryChain;
import dev.grapevine.services.RecordedLedger;
import dev.grapevine.services.ScriptedClient;
import dev.grapevine.services.deliver.AuthorisedReader;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.gateway.ChaincodeEventsResponse;
import org.hyperledger.fabric.protos.peer.ChaincodeEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EventStreamTest {
    /** Transactions 0 and 2 of this recorded block have events of kvstore. */
    private static final int NUMBER = 134;

    private final MemoryChain chain =
            new MemoryChain(RecordedLedger.BLOCKS.subList(0, NUMBER).toArray(Block[]::new));
    private final List<ScriptedClient<?>> clients = new ArrayList<>();

    private ScriptedClient<ChaincodeEventsResponse> listen(String chaincode, String after) {
        ScriptedClient<ChaincodeEventsResponse> client = new ScriptedClient<>();
        SignedData caller = new SignedData(ByteString.EMPTY, ByteString.EMPTY, ByteString.EMPTY);
        AuthorisedReader reader = new AuthorisedReader(chain, caller, Clock.systemUTC());
        EventStream.Selection selection = new EventStream.Selection(chaincode, NUMBER, after);
        client.context().run(() -> new EventStream(client, chain, reader, selection, Runnable::run).begin());
        clients.add(client);
        return client;
    }

    @AfterEach
    void cancel() {
        clients.forEach(ScriptedClient::cancel);
        assertThat(chain.ended).hasSameSizeAs(clients);
    }

    @Test
    void eventsWaitForMemoryAndRepeatNothing() {
        ScriptedClient<ChaincodeEventsResponse> client = listen("kvstore", RecordedLedger.id(NUMBER, 0));
        client.hasRoom = false;
        chain.commit(RecordedLedger.BLOCKS.get(NUMBER));
        assertThat(client.sent).isEmpty();

        client.makeRoom();
        assertThat(client.sent)
                .flatExtracting(ChaincodeEventsResponse::getEventsList)
                .extracting(ChaincodeEvent::getTxId)
                .containsExactly(RecordedLedger.id(NUMBER, 2));
    }

    @Test
    void theListenersOfAllChaincodesShareOneRead() throws IOException {
        ScriptedClient<ChaincodeEventsResponse> other = listen("other", "");
        ScriptedClient<ChaincodeEventsResponse> first = listen("kvstore", "");
        ScriptedClient<ChaincodeEventsResponse> second = listen("kvstore", "");
        chain.commit(RecordedLedger.BLOCKS.get(NUMBER));

        assertThat(chain.reads).hasValue(1);
        assertThat(other.sent).isEmpty();
        assertThat(second.sent).singleElement().isSameAs(first.sent.get(0));
        ChaincodeEventsResponse received =
                ChaincodeEventsResponse.parseFrom(first.sent.get(0).toByteString());
        assertThat(received.getBlockNumber()).isEqualTo(NUMBER);
        assertThat(received.getEventsList())
                .extracting(ChaincodeEvent::getTxId)
                .containsExactly(RecordedLedger.id(NUMBER, 0), RecordedLedger.id(NUMBER, 2));
    }
}
