package dev.grapevine.crypto.pkcs11;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.sign.HashFamily;
import dev.grapevine.crypto.sign.SignatureProvider;
import java.security.KeyPair;
import java.security.interfaces.ECPublicKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
@Tag("slow")
class TokenKeyTest {
    private static final ByteString PAYLOAD = ByteString.copyFromUtf8("an endorsement");
    private static final SignatureProvider PROVIDER = SignatureProvider.fastest();
    private static final KeyPair KEY = FakeToken.newKey("secp256r1");
    private static final Duration AMPLE = Duration.ofMinutes(1);

    private final FakeToken token = new FakeToken(KEY.getPrivate());
    private final CompletableFuture<Boolean> hang = new CompletableFuture<>();

    @AfterEach
    void releaseThreads() {
        hang.complete(true);
    }

    private TokenKey open(Duration timeout) {
        return TokenKey.open(
                TokenKey.Token.of(token, "label", "1234"), PAYLOAD, (ECPublicKey) KEY.getPublic(), PROVIDER, timeout);
    }

    private static boolean isGood(ByteString signature) {
        return PROVIDER.verifier(KEY.getPublic(), HashFamily.SHA2).verify(signature, PAYLOAD);
    }

    private static List<CompletableFuture<ByteString>> endorse(TokenKey key, int count) {
        return IntStream.range(0, count)
                .mapToObj(each -> key.sign(PAYLOAD, false))
                .toList();
    }

    @Test
    void theSkiIsTheHashOfTheUncompressedPoint() {
        ByteString encoded = ByteString.copyFrom(KEY.getPublic().getEncoded());

        assertThat(Pkcs11Settings.ski((ECPublicKey) KEY.getPublic()))
                .isEqualTo(Sha256.of(encoded.substring(encoded.size() - 65)));
    }

    @Test
    void everySignatureHasALowSAndSessionsAreReused() {
        TokenKey key = open(AMPLE);

        assertThat(IntStream.range(0, 30).mapToObj(each -> key.sign(PAYLOAD))).allMatch(TokenKeyTest::isGood);
        assertThat(token.sessions).hasSize(1);
    }

    @Test
    void signsAgainInANewSession() {
        TokenKey key = open(AMPLE);
        token.sessions.clear();

        assertThat(isGood(key.sign(PAYLOAD))).isTrue();
        assertThat(key.outage()).isEmpty();
    }

    @Test
    void neverHandsOutTheSignatureOfAnotherKey() {
        TokenKey key = open(AMPLE);
        token.key = FakeToken.newKey("secp256r1").getPrivate();

        assertThatThrownBy(() -> key.sign(PAYLOAD)).hasMessageContaining("does not belong to the certificate");
        assertThat(key.outage()).isPresent();
        assertThat(token.sessions).isEmpty();

        token.key = KEY.getPrivate();
        assertThat(isGood(key.sign(PAYLOAD))).isTrue();
        assertThat(key.outage()).isEmpty();
    }

    @Test
    void triesARefusedPinOnlyOnceSoThatTheTokenDoesNotLock() {
        TokenKey key = open(AMPLE);
        token.pin = "changed";
        token.sessions.clear();

        assertThat(endorse(key, 50))
                .allSatisfy(signature -> assertThatThrownBy(signature::join).hasMessageContaining("refused the PIN"));
        assertThat(token.refusedPins).hasValue(1);
    }

    @Test
    @Tag("full")
    void triesARefusedPinOnlyOnceWhenTheTokenDelaysItsRefusal() {
        TokenKey key = open(AMPLE);
        token.pin = "changed";
        token.loginGate = hang.completeOnTimeout(true, 2500, TimeUnit.MILLISECONDS);
        token.sessions.clear();

        assertThat(endorse(key, 10))
                .allSatisfy(signature -> assertThatThrownBy(signature::join).hasCauseInstanceOf(TokenException.class));
        assertThat(token.refusedPins).hasValue(1);
    }

    @Test
    void oneLostCallDoesNotStopATokenThatAnswersOthers() throws InterruptedException {
        TokenKey key = open(Duration.ofSeconds(1));
        token.gate = hang;
        CompletableFuture<ByteString> lost = key.sign(PAYLOAD, false);
        token.begun.acquire(2);
        token.gate = CompletableFuture.completedFuture(true);
        key.sign(PAYLOAD);

        assertThatThrownBy(lost::join).hasMessageContaining("did not respond");
        assertThat(isGood(key.sign(PAYLOAD))).isTrue();
    }

    @Test
    void gossipDoesNotWaitBehindEndorsements() throws InterruptedException {
        TokenKey key = open(AMPLE);
        token.gate = hang;
        List<CompletableFuture<ByteString>> endorsements = endorse(key, 2 * TokenThreads.OTHER_CALLS);
        token.begun.acquire(1 + TokenThreads.OTHER_CALLS);
        token.gate = CompletableFuture.completedFuture(true);

        assertThat(isGood(key.sign(PAYLOAD, true).join())).isTrue();
        assertThat(endorsements).noneMatch(CompletableFuture::isDone);
    }

    @Test
    void recoversFromCallsThatNeverReturn() {
        TokenKey key = open(Duration.ofMillis(300));
        token.gate = hang;

        assertThat(endorse(key, 100))
                .allSatisfy(signature -> assertThatThrownBy(signature::join).hasMessageContaining("did not respond"));
        assertThat(key.outage()).isPresent();
        assertThat(token.begun.availablePermits()).as("abandoned threads").isLessThan(2 * TokenThreads.OTHER_CALLS);

        token.gate = CompletableFuture.completedFuture(true);
        while (key.sign(PAYLOAD, false)
                .handle((signature, failure) -> failure != null)
                .join()) {
            // Calls fail at once until the next trial is due.
            Thread.onSpinWait();
        }
        assertThat(key.outage()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 1", "10, 8"})
    void callsWaitForTheSessionsOfASmallToken(int sessions, int endorsing) {
        token.maxSessions = sessions;
        TokenKey.Token shared = TokenKey.Token.of(token, "label", "1234");
        TokenKey key = TokenKey.open(shared, PAYLOAD, (ECPublicKey) KEY.getPublic(), PROVIDER, AMPLE);
        token.gate = hang;

        List<CompletableFuture<ByteString>> calls = new ArrayList<>(endorse(key, 20));
        assertThat(shared.threads().waitingTasks()).isEqualTo(20 - endorsing);
        IntStream.range(0, 5).forEach(each -> calls.add(key.sign(PAYLOAD, true)));
        assertThat(shared.threads().waitingTasks()).isEqualTo(25 - sessions);
        hang.complete(true);

        assertThat(calls).allMatch(call -> isGood(call.join()));
        assertThat(token.sessions).hasSizeLessThanOrEqualTo(sessions);
    }
}
