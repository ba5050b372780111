package dev.grapevine.ledger;

import static dev.grapevine.ledger.HandmadeChannel.MAJORITY;
import static dev.grapevine.ledger.Policies.collection;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.MVCC_READ_CONFLICT;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.VALID;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.state.Height;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataEntry;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataWriteHash;
import org.junit.jupiter.api.Test;

/** Private keys live as many blocks as their collection says. */
class ExpiryTest {
    private final HandmadeChannel channel = new HandmadeChannel()
            .with(
                    "shop",
                    MAJORITY,
                    Policies.collections(collection("fleeting").setBlockToLive(2), collection("lasting")));

    private Envelope of(ChaincodeChanges changes) {
        return channel.endorsed("shop", changes);
    }

    private static ChaincodeChanges shop() {
        return ChaincodeChanges.of("shop");
    }

    private void pass(int blocks) {
        for (int block = 0; block < blocks; block++) {
            channel.commit(of(shop()));
        }
    }

    private boolean isThere(String collection) {
        return channel.entry("shop", collection, "key") != null;
    }

    @Test
    void removesAKeyWithTheBlockAfterItsLastOne() {
        channel.commit(of(shop().writePrivate("fleeting", "key", "1").writePrivate("lasting", "key", "1")));
        pass(2);
        assertThat(isThere("fleeting")).isTrue();

        assertThat(channel.codes(of(shop().readPrivate("fleeting", "key", new Height(2, 0)))))
                .containsExactly(VALID);
        assertThat(isThere("fleeting")).isFalse();
        assertThat(isThere("lasting")).isTrue();
        assertThat(channel.codes(
                        of(shop().readPrivate("fleeting", "key", new Height(2, 0))),
                        of(shop().readPrivate("fleeting", "key", null))))
                .containsExactly(MVCC_READ_CONFLICT, VALID);
    }

    @Test
    void beginsTheTimeAnewWithEveryWriteEvenOfMetadata() {
        channel.commit(of(shop().writePrivate("fleeting", "key", "1")));
        ChaincodeChanges metadata = shop();
        metadata.hashes("fleeting")
                .addMetadataWrites(KVMetadataWriteHash.newBuilder()
                        .setKeyHash(Sha256.of(ByteString.copyFromUtf8("key")))
                        .addEntries(KVMetadataEntry.newBuilder().setName("ANY")));
        channel.commit(of(metadata));
        pass(2);
        assertThat(isThere("fleeting")).isTrue();

        pass(1);
        assertThat(isThere("fleeting")).isFalse();
    }

    @Test
    void sparesAKeyThatTheBlockItselfWrites() {
        channel.commit(of(shop().writePrivate("fleeting", "key", "1")));
        pass(2);
        channel.commit(of(shop().writePrivate("fleeting", "key", "2")));

        assertThat(isThere("fleeting")).isTrue();
    }
}
