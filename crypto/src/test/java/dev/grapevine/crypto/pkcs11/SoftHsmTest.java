package dev.grapevine.crypto.pkcs11;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.sign.HashFamily;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.PayloadSigner;
import dev.grapevine.proto.RemoteKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.interfaces.ECPublicKey;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Signs through a real PKCS#11 library. */
@Tag("system")
class SoftHsmTest {
    private static final SignatureProvider PROVIDER = SignatureProvider.fastest();
    private static final ByteString PAYLOAD = ByteString.copyFromUtf8("an endorsement");
    private static final KeyPair BY_SKI = FakeToken.newKey("secp256r1");
    private static final KeyPair BY_NAME = FakeToken.newKey("secp384r1");
    private static final Pkcs11Settings TOKEN = Pkcs11Settings.of(SoftHsm.LIBRARY, SoftHsm.LABEL, SoftHsm.PIN);

    @TempDir
    private static Path directory;

    @BeforeAll
    static void createTokens() throws IOException {
        assumeTrue(SoftHsm.isInstalled(), SoftHsm.MISSING);
        SoftHsm hsm = new SoftHsm(directory);
        hsm.addToken("unused");
        hsm.add(ski(BY_SKI), BY_SKI.getPrivate());
        hsm.add(ByteString.copyFromUtf8("peer0"), BY_NAME.getPrivate());
        hsm.useInThisProcess();
    }

    private static ByteString ski(KeyPair key) {
        return Pkcs11Settings.ski((ECPublicKey) key.getPublic());
    }

    private static Pkcs11Settings with(Map<String, String> keyIds, String altId) {
        return new Pkcs11Settings(SoftHsm.LIBRARY, SoftHsm.LABEL, SoftHsm.PIN, keyIds, Optional.of(altId));
    }

    private static PayloadSigner signer(Pkcs11Settings settings, KeyPair key) {
        return settings.signerOf(key.getPublic(), directory, PROVIDER, HashFamily.SHA2);
    }

    private static boolean isGood(KeyPair key, ByteString signature) {
        return PROVIDER.verifier(key.getPublic(), HashFamily.SHA2).verify(signature, PAYLOAD);
    }

    @Test
    void findsAKeyBySkiByAltIdAndByKeyIds() {
        Map<String, String> listed =
                Map.of(HexFormat.of().formatHex(ski(BY_NAME).toByteArray()), "peer0");

        assertThat(isGood(BY_SKI, signer(TOKEN, BY_SKI).sign(PAYLOAD))).isTrue();
        assertThat(isGood(BY_NAME, signer(with(Map.of(), "peer0"), BY_NAME).sign(PAYLOAD)))
                .isTrue();
        assertThat(isGood(BY_NAME, signer(with(listed, "another"), BY_NAME).sign(PAYLOAD)))
                .isTrue();
    }

    @Test
    void namesTheWrongSettingAndNeverThePin() {
        assertRefused(
                Pkcs11Settings.of(directory + "/none.so", SoftHsm.LABEL, SoftHsm.PIN),
                BY_SKI,
                "peer.BCCSP.PKCS11.Library");
        assertRefused(
                Pkcs11Settings.of(SoftHsm.LIBRARY, "other", SoftHsm.PIN),
                BY_SKI,
                "could not find token with label other");
        assertRefused(Pkcs11Settings.of(SoftHsm.LIBRARY, "unused", SoftHsm.PIN + "0"), BY_SKI, "has refused the PIN");
        assertRefused(TOKEN, BY_NAME, "has no private key with the CKA_ID");
        assertRefused(with(Map.of(), "peer0"), BY_SKI, "does not belong to the certificate");
    }

    private static void assertRefused(Pkcs11Settings settings, KeyPair key, String words) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> signer(settings, key))
                .withMessageContaining(words)
                .withMessageNotContaining(SoftHsm.PIN)
                .withCauseInstanceOf(TokenException.class);
    }

    /** Like many libraries, SoftHSM finds a token again only after it has been initialised anew. */
    @Test
    @Timeout(60)
    void signsAgainWhenTheTokenReturns() throws IOException {
        RemoteKey key = signer(TOKEN, BY_SKI).remoteKey().orElseThrow();
        Files.move(directory.resolve("tokens"), directory.resolve("away"));
        try {
            assertThat(IntStream.range(0, 40)
                            .mapToObj(each -> key.sign(PAYLOAD, false))
                            .toList())
                    .allSatisfy(
                            signature -> assertThatThrownBy(signature::join).hasCauseInstanceOf(TokenException.class));
        } finally {
            Files.move(directory.resolve("away"), directory.resolve("tokens"));
        }

        while (key.outage().isPresent() && !Thread.interrupted()) {
            key.sign(PAYLOAD, true).exceptionally(failure -> PAYLOAD).join();
        }
        assertThat(isGood(BY_SKI, key.sign(PAYLOAD, true).join())).isTrue();
    }

    @Test
    void goesOnSigningWhenItsSessionsAreClosedUnderLoad() {
        PayloadSigner signer = signer(TOKEN, BY_SKI);
        for (int round = 0; round < 5; round++) {
            List<CompletableFuture<ByteString>> signatures = IntStream.range(0, 40)
                    .mapToObj(each -> signer.remoteKey().orElseThrow().sign(PAYLOAD, each % 4 == 0))
                    .toList();
            signatures.get(1).join();
            SoftHsm.closeAllSessions();

            assertThat(signatures).allMatch(signature -> isGood(BY_SKI, signature.join()));
        }
    }
}
