package dev.grapevine.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.INVALID_WRITESET;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.VALID;

import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.store.MemoryStateStore;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Test;

/** Peers with CouchDB refuse what that database cannot store. */
class CouchDbTest {
    private final HandmadeChannel channel =
            new HandmadeChannel(new MemoryStateStore(), StateDatabase.COUCHDB).with("shop");

    private TxValidationCode code(String key, String value) {
        return channel.codes(
                        channel.endorsed("shop", ChaincodeChanges.of("shop").write(key, value)))
                .get(0);
    }

    @Test
    void refusesReservedKeysAndMembers() {
        assertThat(code("key", "_value")).isEqualTo(VALID);
        assertThat(code("", "value")).isEqualTo(INVALID_WRITESET);
        assertThat(code("_key", "value")).isEqualTo(INVALID_WRITESET);
        assertThat(code("key", "{\"_id\":1}")).isEqualTo(INVALID_WRITESET);
        assertThat(code("key", "{\"~version\":1}")).isEqualTo(INVALID_WRITESET);
        assertThat(code("key", "{\"inner\":{\"_id\":1}}")).isEqualTo(VALID);
        assertThat(code("key", "{\"_id\":1")).isEqualTo(VALID);
    }
}
