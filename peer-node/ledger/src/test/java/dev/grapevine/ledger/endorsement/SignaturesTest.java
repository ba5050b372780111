package dev.grapevine.ledger.endorsement;

import static dev.grapevine.ledger.HandmadeChannel.ADMIN1;
import static dev.grapevine.ledger.HandmadeChannel.CLIENT;
import static dev.grapevine.ledger.HandmadeChannel.PEER1;
import static dev.grapevine.ledger.HandmadeChannel.PEER2;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.cache.CacheBudget;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Quota;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.sign.SignatureBatch;
import dev.grapevine.ledger.HandmadeChannel;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.junit.jupiter.api.Test;

/** An identity that is still remembered yields the very same signer again. */
class SignaturesTest {
    private static final int CAPACITY = 1_000;
    private static final ByteString MESSAGE = ByteString.copyFromUtf8("message");

    private final List<SignedData> four = Stream.of(PEER1, PEER2, ADMIN1, CLIENT)
            .map(member -> new SignedData(member.serialized(), MESSAGE, member.sign(MESSAGE)))
            .toList();
    private final Signatures signatures = new Signatures(
            new HandmadeChannel().config().msps(), new CacheBudget(Quota.separate(Account.CACHES, 200L * CAPACITY)));

    private List<Signer> signers(List<SignedData> signed) {
        return signatures.signers(signed, new SignatureBatch()).get();
    }

    private void meetStrangers(int count) {
        assertThat(signers(IntStream.range(0, count)
                        .mapToObj(number -> new SignedData(ByteString.copyFromUtf8("x" + number), MESSAGE, MESSAGE))
                        .toList()))
                .isEmpty();
    }

    private long stillRemembered(List<Signer> before) {
        List<Signer> now = signers(four);
        return IntStream.range(0, now.size())
                .filter(index -> System.identityHashCode(now.get(index)) == System.identityHashCode(before.get(index)))
                .count();
    }

    @Test
    void aFewIdentitiesTooManyLeaveMostOthersRemembered() {
        List<Signer> first = signers(four);

        meetStrangers(CAPACITY - 120);

        assertThat(stillRemembered(first)).isPositive();
    }

    @Test
    void aPaddedIdentityIsJudgedWithoutBeingRemembered() throws InvalidProtocolBufferException {
        SerializedIdentity.Builder identity = SerializedIdentity.parseFrom(PEER1.serialized()).toBuilder();
        identity.setIdBytes(identity.getIdBytes().concat(ByteString.copyFromUtf8("x".repeat(20_000))));
        List<SignedData> padded =
                List.of(new SignedData(identity.build().toByteString(), MESSAGE, PEER1.sign(MESSAGE)));

        Signer first = signers(padded).get(0);

        assertThat(first)
                .isEqualTo(signers(four).get(0))
                .isNotSameAs(signers(padded).get(0));
    }

    @Test
    void manyMoreIdentitiesDisplaceTheEarlierOnes() {
        List<Signer> first = signers(four);

        meetStrangers(20 * CAPACITY);

        assertThat(stillRemembered(first)).isZero();
    }
}
