package dev.grapevine.crypto.pkcs11;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SharedLibraryTest {
    private static final ByteString DIGEST = ByteString.copyFrom(new byte[32]);

    private final FakeToken token = new FakeToken(FakeToken.newKey("secp256r1").getPrivate());
    private final SharedLibrary library = new SharedLibrary(token);

    @Test
    void aSessionFromBeforeAResetCannotUseOrCloseTheSessionThatHasItsHandleNow() {
        long old = library.openSession("label");
        assertThat(library.reset()).isTrue();
        long current = library.openSession("label");

        assertThatThrownBy(() -> library.sign(old, 1, DIGEST)).isInstanceOf(TokenException.class);
        library.closeSession(old);
        assertThat(library.sign(current, 1, DIGEST)).isNotEmpty();
    }

    @Test
    void neverResetsTheLibraryDuringAnotherCall() throws InterruptedException {
        long session = library.openSession("label");
        token.gate = new CompletableFuture<>();
        CompletableFuture<ByteString> signature = CompletableFuture.supplyAsync(() -> library.sign(session, 1, DIGEST));
        token.begun.acquire();

        boolean done = library.reset();
        token.gate.complete(true);

        assertThat(done).isFalse();
        assertThat(signature.join()).isNotEmpty();
    }

    /** A token that is away asks for resets all the time, and must not make the library's other tokens fail. */
    @Test
    void aResetLetsAnAttemptThatHasBegunFinishInItsSession() throws InterruptedException {
        Sessions sessions = new Sessions(library, "label", token.pin);
        token.loginGate = new CompletableFuture<>();
        CompletableFuture<ByteString> signature =
                CompletableFuture.supplyAsync(() -> sessions.sign(DIGEST, DIGEST, halves -> halves));
        token.logins.acquire();
        Thread reset = new Thread(library::reset);
        reset.start();
        while (reset.getState() == Thread.State.RUNNABLE) {
            Thread.onSpinWait();
        }

        token.loginGate.complete(true);
        reset.join();

        assertThat(signature.join()).isNotEmpty();
        assertThat(token.logins.availablePermits()).as("further logins").isZero();
    }
}
