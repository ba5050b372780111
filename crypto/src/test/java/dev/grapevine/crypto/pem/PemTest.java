package dev.grapevine.crypto.pem;

import static dev.grapevine.base.Inputs.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class PemTest {
    private static final String BLOCK = "-----BEGIN A-----\nAAAA\n-----END A-----\n";

    @Test
    void readsWhatItWrites() {
        forAll(200, inputs -> {
            byte[] content = inputs.bytes();
            ByteString bytes = ByteString.copyFrom(content);
            Pem pem = Pem.first(Pem.encode("CERTIFICATE", bytes)).orElseThrow();
            assertThat(pem).isEqualTo(new Pem("CERTIFICATE", bytes, ByteString.EMPTY));
        });
    }

    @Test
    void neverFailsOnForeignText() {
        forAll(500, inputs -> {
            String before = inputs.text();
            String inside = inputs.text();
            String text = before + "\n-----BEGIN A-----\n" + inside + "\n-----END A-----";
            assertThat(Pem.first(ByteString.copyFromUtf8(text))).isNotNull();
        });
    }

    @Test
    void skipsWhatStandsBeforeTheBlockAndKeepsWhatFollows() {
        Pem pem = first("text\n" + BLOCK + "rest");
        assertThat(pem.type()).isEqualTo("A");
        assertThat(pem.rest().toStringUtf8()).isEqualTo("rest");
    }

    @Test
    void needsNoFinalNewline() {
        assertThat(first(BLOCK.strip()).rest()).isEmpty();
    }

    @Test
    void skipsAMalformedBlock() {
        assertThat(first("-----BEGIN B-----\n!!!!\n-----END B-----\n" + BLOCK).type())
                .isEqualTo("A");
        assertThat(first("-----BEGIN B-----\nAAAA\n-----END C-----\n" + BLOCK).type())
                .isEqualTo("A");
    }

    @Test
    void ignoresHeadersAndCarriageReturns() {
        assertThat(first("-----BEGIN A-----\r\nKey: value\r\n\r\nAAAA\r\n-----END A-----\r\n")
                        .content())
                .isEqualTo(ByteString.copyFrom(new byte[3]));
    }

    @Test
    void findsNothingInOtherText() {
        assertThat(Pem.first(ByteString.copyFromUtf8("hello"))).isEmpty();
        assertThat(Pem.first(ByteString.copyFromUtf8("x-----BEGIN A-----\nAAAA\n-----END A-----")))
                .isEmpty();
        assertThat(Pem.first(ByteString.EMPTY)).isEmpty();
    }

    private static Pem first(String text) {
        return Pem.first(ByteString.copyFromUtf8(text)).orElseThrow();
    }
}
