package dev.grapevine.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.privatedata.ExpectedSet;
import dev.grapevine.ledger.store.ValidatedBlock;
import java.util.List;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWriteHash;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A client cannot make the work for a block quadratic. With {@code -Dcolliding.bits=17}, quadratic work exceeds the timeout. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ValidationCostTest {
    private static final int BITS = Integer.getInteger("colliding.bits", 8);

    /** "Aa" and "BB" have the same hash code, and so have all texts of one length that consist of them. */
    private static final List<String> COLLIDING = IntStream.range(1 << BITS, 2 << BITS)
            .mapToObj(
                    number -> Integer.toBinaryString(number).replace("0", "Aa").replace("1", "BB"))
            .toList();

    private final HandmadeChannel channel = new HandmadeChannel().with("shop");
    private final ChaincodeChanges changes = ChaincodeChanges.of("shop");

    @Test
    void keysWithEqualHashCodesAreWrittenAndGivenPolicies() {
        COLLIDING.forEach(key -> changes.write(key, "value").setPolicy(key, ByteString.EMPTY));

        assertThat(channel.codes(channel.endorsed("shop", changes))).containsExactly(TxValidationCode.VALID);
    }

    @Test
    void namespacesWithEqualHashCodesAreDistinct() {
        ChaincodeChanges[] all = COLLIDING.stream().map(ChaincodeChanges::of).toArray(ChaincodeChanges[]::new);

        assertThat(channel.codes(channel.endorsed("shop", all))).containsExactly(TxValidationCode.VALID);
    }

    @Test
    void keyHashesWithEqualHashCodesAreExpected() {
        COLLIDING.forEach(key -> changes.hashes("vault")
                .addHashedWrites(KVWriteHash.newBuilder().setKeyHash(ByteString.copyFromUtf8(key))));

        ValidatedBlock block = channel.commit(channel.draft("shop", changes).endorsedBy(List.of()));

        ExpectedSet expected = ExpectedSet.of(block.privateSets().get(0).hashes());
        assertThat(expected.keys().size()).isEqualTo(COLLIDING.size());
        assertThat(expected.without(any -> true).keys()).isEmpty();
    }

    @Test
    void aMadeUpChaincodeHasOnePrivateSetHoweverManyCollectionsItWrites() {
        ChaincodeChanges madeUp = ChaincodeChanges.of("x".repeat(100_000));
        List.of("a", "b", "c").forEach(collection -> {
            madeUp.writePrivate(collection, "key", "value");
            changes.writePrivate(collection, "key", "value");
        });

        ValidatedBlock block =
                channel.commit(channel.draft("shop", madeUp, changes).endorsedBy(List.of()));

        assertThat(block.privateSets())
                .extracting(set -> set.hashes().space().collection().toStringUtf8())
                .containsExactly("a", "a", "b", "c");
    }
}
