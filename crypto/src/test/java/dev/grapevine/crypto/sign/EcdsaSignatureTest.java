package dev.grapevine.crypto.sign;

import static dev.grapevine.base.Inputs.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.Hex;
import java.math.BigInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EcdsaSignatureTest {
    private static final BigInteger ORDER = BigInteger.valueOf(1_000_003);

    @Test
    void readsWhatItWrites() {
        forAll(300, inputs -> {
            BigInteger largest = BigInteger.TEN.pow(44).subtract(BigInteger.ONE);
            BigInteger r = inputs.bigInteger(BigInteger.ONE, largest);
            BigInteger s = inputs.bigInteger(BigInteger.ONE, largest);
            EcdsaSignature signature = new EcdsaSignature(r, s);
            assertThat(EcdsaSignature.parse(signature.toDer())).contains(signature);
        });
    }

    @Test
    void foreignBytesAreASignatureOrNoneButNeverAnError() {
        forAll(1000, inputs -> {
            byte[] bytes = inputs.bytes();
            assertThat(EcdsaSignature.parse(ByteString.copyFrom(bytes))).isNotNull();
        });
    }

    @Test
    void lowSIsTheLowerOfBothAndIsKept() {
        forAll(300, inputs -> {
            BigInteger s = inputs.bigInteger(BigInteger.ONE, BigInteger.valueOf(1_000_002));
            EcdsaSignature low = new EcdsaSignature(BigInteger.ONE, s).withLowS(ORDER);
            assertThat(low.s()).isEqualTo(s.min(ORDER.subtract(s)));
            assertThat(low.isLowS(ORDER)).isTrue();
            assertThat(low.withLowS(ORDER)).isEqualTo(low);
        });
    }

    @Test
    void ignoresWhatFollows() {
        EcdsaSignature signature = new EcdsaSignature(BigInteger.ONE, BigInteger.TWO);
        assertThat(EcdsaSignature.parse(Hex.parse("300602010102010200ff"))).contains(signature);
        assertThat(EcdsaSignature.parse(Hex.parse("3009020101020102020103"))).contains(signature);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "30",
                "3006020100020101", // r is zero
                "30060201ff020101", // r is negative
                "300702020001020101", // r is not minimal
                "308106020101020101", // the length is not minimal
                "3080020101020101000", // the length is indefinite
                "3007020101020101", // it ends early
                "3003020101", // there is no s
                "3105020101020101", // a set
                "3005020002010100" // r is empty
            })
    void refusesOtherForms(String hex) {
        String even = hex.length() % 2 == 0 ? hex : hex + "0";
        assertThat(EcdsaSignature.parse(Hex.parse(even))).isEmpty();
    }

    @Test
    void theCanonicalFormIsTheSameWhateverFollowedTheNumbers() {
        forAll(300, inputs -> {
            int rBits = inputs.integer(0, 600);
            int sBits = inputs.integer(0, 600);
            int trailing = inputs.integer(0, 3);
            EcdsaSignature signature =
                    new EcdsaSignature(BigInteger.ONE.shiftLeft(rBits), BigInteger.ONE.shiftLeft(sBits));
            ByteString received = signature.toDer().concat(ByteString.copyFrom(new byte[trailing]));

            assertThat(signature.toDer(received)).isEqualTo(signature.toDer());
        });
    }

    @Test
    void readsLongForms() {
        EcdsaSignature big = new EcdsaSignature(BigInteger.ONE.shiftLeft(1100), BigInteger.ONE.shiftLeft(1500));
        assertThat(EcdsaSignature.parse(big.toDer())).contains(big);
    }
}
