package dev.grapevine.ledger.update;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.proto.Hex;
import org.junit.jupiter.api.Test;

class CommitHashTest {
    private static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private static Space collection(String chaincode, String name) {
        return new Space(text(chaincode), text(name));
    }

    @Test
    void coversCodesUpdatesAndTheHashBefore() {
        Updates updates = new Updates();
        updates.put(collection("zz", "c"), Sha256.of(text("k2")), StateEntry.deletion(new Height(5, 300)));
        updates.put(
                collection("basic", "collA"),
                Sha256.of(text("k1")),
                new StateEntry(Sha256.of(text("secret")), ByteString.EMPTY, new Height(5, 1)));
        updates.put(Space.ofPublic("basic"), text("asset2"), StateEntry.deletion(new Height(5, 1)));
        updates.put(
                Space.ofPublic("basic"),
                text("asset1"),
                new StateEntry(text("v1"), text("not covered"), new Height(5, 0)));
        updates.put(
                Space.CHANNEL,
                text("CHANNEL_CONFIG_ENV_BYTES"),
                new StateEntry(text("c"), ByteString.EMPTY, new Height(5, 0)));

        ByteString hash = CommitHash.of(Hex.parse("00000b"), updates, Hex.parse("11".repeat(32)));

        assertThat(Hex.of(hash)).isEqualTo("e26f9df4e9e30baba2e8e4ef05233e4a83217b60c38a1221035e020d71c3fec8");
    }

    @Test
    void beginsAtBlockOneWithNothingBefore() {
        assertThat(Hex.of(CommitHash.of(Hex.parse("00"), new Updates(), ByteString.EMPTY)))
                .isEqualTo("47dc540c94ceb704a23875c11273e16bb0b8a87aed84de911f2133568115f254");
    }
}
