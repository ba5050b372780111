package dev.grapevine.ledger;

import static dev.grapevine.ledger.HandmadeChannel.MAJORITY;
import static dev.grapevine.ledger.Policies.collection;
import static dev.grapevine.ledger.Policies.memberOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import java.util.Objects;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataWrite;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWriteHash;
import org.junit.jupiter.api.Test;

/** The writes of valid transactions change the state. */
class WriteTest {
    private static final ByteString POLICY = Policies.keyPolicy(memberOf("Org1MSP"));

    private final HandmadeChannel channel =
            new HandmadeChannel().with("shop", MAJORITY, Policies.collections(collection("secret")));

    private static ChaincodeChanges shop() {
        return ChaincodeChanges.of("shop");
    }

    /** Commits a block in which each of these is one transaction; all must be valid. */
    private void commit(ChaincodeChanges... transactions) {
        var envelopes = new org.hyperledger.fabric.protos.common.Envelope[transactions.length];
        for (int index = 0; index < transactions.length; index++) {
            envelopes[index] = channel.endorsed("shop", transactions[index]);
        }
        assertThat(channel.commit(envelopes).codes()).isEqualTo(ByteString.copyFrom(new byte[transactions.length]));
    }

    private StateEntry entry(String key) {
        return Objects.requireNonNull(channel.entry("shop", key), key);
    }

    private static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }

    @Test
    void givesAKeyItsLastValueAndThePlaceOfTheTransaction() {
        commit(shop().write("key", "first"), shop().write("key", "second"));

        assertThat(entry("key")).isEqualTo(new StateEntry(text("second"), ByteString.EMPTY, new Height(2, 1)));
    }

    @Test
    void deletesAKeyThatIsDeletedOrGetsAnEmptyValue() {
        commit(shop().write("deleted", "1").write("emptied", "1"));
        commit(shop().delete("deleted").write("emptied", ""));

        assertThat(channel.entry("shop", "deleted")).isNull();
        assertThat(channel.entry("shop", "emptied")).isNull();
    }

    @Test
    void keepsMetadataWithANewValueAndTheValueWithNewMetadata() {
        commit(shop().write("key", "1").setPolicy("key", POLICY));
        ByteString metadata = entry("key").metadata();
        assertThat(metadata).isNotEmpty();

        commit(shop().write("key", "2"));
        assertThat(entry("key")).isEqualTo(new StateEntry(text("2"), metadata, new Height(3, 0)));

        ChaincodeChanges removal = shop();
        removal.keys().addMetadataWrites(KVMetadataWrite.newBuilder().setKey("key"));
        commit(removal);
        assertThat(entry("key")).isEqualTo(new StateEntry(text("2"), ByteString.EMPTY, new Height(4, 0)));
    }

    @Test
    void storesMetadataInTheFormOfFabric() {
        commit(shop().write("key", "1").setPolicy("key", text("p")));

        assertThat(entry("key").metadata())
                .isEqualTo(dev.grapevine.proto.Hex.parse("12190a1456414c49444154494f4e5f504152414d45544552120170"));
    }

    @Test
    void forgetsMetadataWithADeletionEvenWithinABlock() {
        commit(shop().write("key", "1").setPolicy("key", POLICY));
        commit(shop().delete("key"), shop().write("key", "2"));

        assertThat(entry("key")).isEqualTo(new StateEntry(text("2"), ByteString.EMPTY, new Height(3, 1)));
    }

    @Test
    void makesNothingOfMetadataWithoutAKey() {
        commit(shop().setPolicy("missing", POLICY));
        assertThat(channel.entry("shop", "missing")).isNull();

        commit(shop().write("key", "1"));
        commit(shop().delete("key"), shop().setPolicy("key", POLICY));
        assertThat(channel.entry("shop", "key")).isNull();
    }

    @Test
    void addsUpTheWritesOfARepeatedKeyAsFabricDoes() {
        commit(shop().write("twice", "old")
                .write("thrice", "old")
                .write("deleted", "old")
                .setPolicy("twice", POLICY));
        commit(shop().write("twice", "1")
                .write("twice", "2")
                .write("thrice", "1")
                .write("thrice", "2")
                .write("thrice", "3")
                .delete("deleted")
                .delete("deleted")
                .write("new", "1")
                .write("new", "2"));

        assertThat(entry("twice")).isEqualTo(new StateEntry(text("old"), ByteString.EMPTY, new Height(3, 0)));
        assertThat(entry("thrice").value()).isEqualTo(text("3"));
        assertThat(entry("deleted").value()).isEqualTo(text("old"));
        assertThat(channel.entry("shop", "new")).isNull();
    }

    @Test
    void keepsHashesOfPrivateKeys() {
        commit(shop().writePrivate("secret", "key", "value"));
        assertThat(Objects.requireNonNull(channel.entry("shop", "secret", "key"))
                        .value())
                .isEqualTo(Sha256.of(text("value")));

        commit(shop().writePrivate("secret", "key", ""));
        assertThat(channel.entry("shop", "secret", "key")).isNull();
    }

    @Test
    void takesACollectionWithoutANameForPublicKeys() {
        ByteString key = Sha256.of(text("key"));
        ChaincodeChanges changes = shop();
        changes.hashes("")
                .addHashedWrites(KVWriteHash.newBuilder().setKeyHash(key).setValueHash(text("value")));
        commit(changes);

        assertThat(channel.store().get(Space.ofPublic("shop"), key))
                .isEqualTo(new StateEntry(text("value"), ByteString.EMPTY, new Height(2, 0)));
    }
}
