package dev.grapevine.crypto.sign;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.proto.PayloadVerifier;
import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SignatureBatchTest {
    private static final int UNTIL_COMPLETE = KeyTables.SIGHTINGS + 100;
    private static final ByteString MESSAGE = ByteString.copyFromUtf8("the quick brown fox");
    private static final BigInteger DIGEST =
            new BigInteger(1, Sha256.of(MESSAGE).toByteArray());

    private final Random random = new Random(1);
    private final SignatureProvider provider = SignatureProvider.of(BouncyCastle.PROVIDER);

    private EcdsaVerifier verifier(BigInteger secret) {
        return (EcdsaVerifier) provider.verifier(CurveKey.of(secret).key(), HashFamily.SHA2);
    }

    private static BigInteger r(BigInteger nonce) {
        return CurveKey.timesGenerator(nonce).getAffineXCoord().toBigInteger();
    }

    private static EcdsaSignature sign(BigInteger secret, BigInteger nonce) {
        BigInteger s = DIGEST.add(r(nonce).multiply(secret)).multiply(nonce.modInverse(CurveKey.ORDER));
        return new EcdsaSignature(r(nonce), s.mod(CurveKey.ORDER)).withLowS(CurveKey.ORDER);
    }

    private EcdsaVerifier withTable(BigInteger secret) {
        EcdsaVerifier verifier = verifier(secret);
        ByteString signature = sign(secret, CurveKey.scalar(random)).toDer();
        assertThat(IntStream.range(0, UNTIL_COMPLETE).parallel().allMatch(time -> verifier.verify(signature, MESSAGE)))
                .isTrue();
        // A thread does not wait for the row that another is adding, so some rows may be missing.
        assertThat(IntStream.range(0, 100).anyMatch(row -> verifier.tables().table() != null))
                .isTrue();
        return verifier;
    }

    @Test
    void eachSignatureGetsItsOwnVerdictWhateverElseIsInTheBatch() {
        record Case(PayloadVerifier verifier, ByteString signature, ByteString payload, boolean valid) {}
        BigInteger busy = CurveKey.scalar(random);
        BigInteger rare = CurveKey.scalar(random);
        EcdsaVerifier withTable = withTable(busy);
        EcdsaSignature good = sign(busy, CurveKey.scalar(random));
        ByteString highS = new EcdsaSignature(good.r(), CurveKey.ORDER.subtract(good.s())).toDer();
        ByteString ofRare = sign(rare, CurveKey.scalar(random)).toDer();
        List<Case> kinds = List.of(
                new Case(withTable, good.toDer(), MESSAGE, true),
                new Case(withTable, good.toDer().concat(MESSAGE), MESSAGE, true),
                new Case(withTable, good.toDer(), highS, false),
                new Case(withTable, highS, MESSAGE, false),
                new Case(withTable, MESSAGE, MESSAGE, false),
                new Case(withTable, ofRare, MESSAGE, false),
                new Case(verifier(rare), ofRare, MESSAGE, true),
                new Case(verifier(rare), good.toDer(), MESSAGE, false),
                new Case((signature, payload) -> signature.equals(payload), MESSAGE, MESSAGE, true));
        List<Case> cases =
                random.ints(100, 0, kinds.size()).mapToObj(kinds::get).toList();

        SignatureBatch batch = new SignatureBatch();
        List<BooleanSupplier> verdicts = cases.stream()
                .map(one -> batch.add(one.verifier(), one.signature(), one.payload()))
                .toList();

        assertThat(verdicts.stream().map(BooleanSupplier::getAsBoolean))
                .isEqualTo(cases.stream().map(Case::valid).toList());
    }

    @Test
    void theProviderAcceptsAValidSignatureThatTheTableDoesNotProve() {
        BigInteger secret = CurveKey.scalar(random);
        EcdsaVerifier busy = withTable(secret);
        BigInteger other = CurveKey.scalar(random);
        // The table belongs to another key than the provider's, so only the provider can accept.
        EcdsaVerifier mismatched =
                new EcdsaVerifier(busy.verification(), verifier(other).key(), busy.order(), busy.tables());

        assertThat(mismatched.verify(sign(other, CurveKey.scalar(random)).toDer(), MESSAGE))
                .isTrue();
        assertThat(mismatched.verify(sign(secret, CurveKey.scalar(random)).toDer(), MESSAGE))
                .as("the table is used")
                .isTrue();
    }

    @Test
    void invalidSignaturesEarnNoTable() {
        EcdsaVerifier verifier = verifier(CurveKey.scalar(random));
        ByteString forged = sign(BigInteger.TWO, BigInteger.TEN).toDer();

        assertThat(IntStream.range(0, UNTIL_COMPLETE).noneMatch(time -> verifier.verify(forged, MESSAGE)))
                .isTrue();
        assertThat(verifier.tables().table()).isNull();
    }
}
