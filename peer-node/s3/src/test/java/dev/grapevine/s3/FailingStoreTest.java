package dev.grapevine.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.grapevine.base.settings.S3Keys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.crypto.generate.CertificateAuthority;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.generate.SubjectTemplate;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.ledger.archive.ObjectStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A store that is absent, wrong or stalled ends each call with an error that begins with the cause. */
@Tag("slow")
@Timeout(120)
@Tag("full")
class FailingStoreTest {
    private static final Duration SHORT = Duration.ofMillis(200);

    @TempDir
    Path directory;

    private StandInS3 server;
    private SettingValues settings;

    @BeforeEach
    void start() throws IOException {
        server = new StandInS3();
        settings = server.settings(directory);
    }

    @AfterEach
    void stop() {
        Thread.interrupted();
        server.close();
    }

    private ObjectStore open() {
        return new SdkProvider().open(settings);
    }

    @ParameterizedTest
    @CsvSource({
        "404, NoSuchBucket, the S3 bucket does not exist",
        "403, InvalidAccessKeyId, the S3 credentials are wrong",
        "403, SignatureDoesNotMatch, the S3 credentials are wrong",
        "403, AccessDenied, the S3 store denies access",
        "403, RequestTimeTooSkewed, the clock of this machine differs",
        "301, PermanentRedirect, the S3 bucket is in another region",
        "404, '', the server does not answer as an S3 store",
        "500, InternalError, the S3 store is unavailable"
    })
    void aRefusalIsNeitherAnEmptyListingNorAMissingObject(int status, String code, String cause) {
        server.handler = exchange -> StandInS3.refuse(exchange, status, code);
        ObjectStore store = open();

        assertThatIOException()
                .isThrownBy(() -> store.list("lab"))
                .withMessageStartingWith(cause)
                .withMessageContaining("s3://blocks/lab");
        assertThatIOException()
                .isThrownBy(() -> store.size("lab/a"))
                .withMessageStartingWith(cause)
                .withMessageNotContaining("FROMFILE")
                .withNoCause();
    }

    @Test
    void anUploadIsRepeatedAfterAServerError() throws IOException {
        server.handler = exchange -> {
            server.handler = server::serve;
            exchange.getRequestBody().readAllBytes();
            StandInS3.refuse(exchange, 500, "InternalError");
        };
        Bytes content = new Bytes(300_000);

        open().put("a", content);

        assertThat(server.requests).hasSize(2);
        assertThat(server.objects.get("a")).isEqualTo(content.array);
    }

    @Test
    void anAbsentStoreIsNamed() {
        server.close();

        assertThatIOException()
                .isThrownBy(() -> open().list("lab"))
                .withMessageMatching("the S3 store at 127.0.0.1:\\d+ cannot be reached.*");
    }

    @Test
    void anotherKindOfServerIsNotAnEmptyStore() {
        server.handler = exchange -> StandInS3.reply(exchange, 200, "<html><body>Welcome</body></html>");
        ObjectStore store = open();

        assertThatIOException()
                .isThrownBy(() -> store.list("lab"))
                .withMessageStartingWith("the server does not answer as an S3 store");
        assertThatIOException()
                .isThrownBy(() -> store.read("lab/a", 5, 1))
                .withMessageStartingWith("the S3 store ignored the requested range");
    }

    @Test
    void aListingWithoutAnEndFails() {
        ObjectStore store = open();

        server.handler = exchange -> {
            exchange.getResponseHeaders().add("Connection", "close");
            StandInS3.reply(exchange, 200, "<ListBucketResult><IsTruncated>true</IsTruncated></ListBucketResult>");
        };
        assertThatIOException()
                .isThrownBy(() -> store.list("lab"))
                .withMessageStartingWith("the S3 listing does not end");

        server.handler = exchange ->
                StandInS3.reply(exchange, 200, "<ListBucketResult>" + " ".repeat(5 << 20) + "</ListBucketResult>");
        assertThatIOException()
                .isThrownBy(() -> store.list("lab"))
                .withMessageStartingWith("the response is too large");
    }

    @Test
    void aStoreThatNeverAnswersTimesOut() {
        server.handler = exchange -> server.stall();
        settings = settings.with(S3Keys.TIMEOUT, SHORT);

        assertThatIOException()
                .isThrownBy(() -> open().list("lab"))
                .withMessageStartingWith("the S3 store timed out after 200ms of waiting for a response");
    }

    @Test
    void aStalledDownloadTimesOut() {
        server.handler = exchange -> {
            exchange.sendResponseHeaders(206, 1000);
            exchange.getResponseBody().write(7);
            exchange.getResponseBody().flush();
            server.stall();
        };
        settings = settings.with(S3Keys.TIMEOUT, Duration.ofSeconds(1));

        assertThatIOException()
                .isThrownBy(() -> open().read("a", 0, 1000).readAllBytes())
                .withMessageStartingWith("the S3 store timed out after 1s of waiting for more of a response");
    }

    @Test
    void aDownloadThatBreaksOffIsNotAShortObject() {
        server.handler = exchange -> {
            exchange.sendResponseHeaders(206, 1000);
            exchange.getResponseBody().write(7);
            exchange.getResponseBody().flush();
            throw new IOException("the server closes the connection");
        };

        assertThatIOException()
                .isThrownBy(() -> open().read("a", 0, 1000).readAllBytes())
                .withMessageStartingWith("the S3 store")
                .withMessageContaining("broke off");
    }

    @Test
    void aDownloadResumesWhereItBrokeOff() throws IOException {
        byte[] object = new Bytes(300_000).array;
        server.objects.put("a", object);
        CompletableFuture<Boolean> begun = new CompletableFuture<>();
        server.handler = exchange -> {
            server.handler = server::serve;
            exchange.getResponseHeaders().add("Content-Range", "bytes 10-200009/300000");
            exchange.sendResponseHeaders(206, 200_000);
            exchange.getResponseBody().write(object, 10, 1000);
            exchange.getResponseBody().flush();
            begun.join();
            throw new IOException("the server closes the connection");
        };

        try (InputStream in = open().read("a", 10, 200_000)) {
            assertThat(in.readNBytes(1000)).isEqualTo(Arrays.copyOfRange(object, 10, 1010));
            begun.complete(true);
            assertThat(in.readAllBytes()).isEqualTo(Arrays.copyOfRange(object, 1010, 200_010));
        }
        assertThat(server.requests)
                .map(headers -> headers.getFirst("Range"))
                .containsExactly("bytes=10-200009", "bytes=1010-200009");
    }

    @Test
    void aRefusalBecauseOfKmsNamesItsPermissions() {
        server.handler = exchange -> StandInS3.reply(
                exchange,
                403,
                "<Error><Code>AccessDenied</Code><Message>FROMFILE is not authorized to perform: kms:Decrypt</Message></Error>");

        assertThatIOException()
                .isThrownBy(() -> open().size("a"))
                .withMessageContaining("kms:GenerateDataKey and kms:Decrypt")
                .withMessageNotContaining("FROMFILE");
    }

    @Test
    void aListingTellsWhichObjectsAreCold() throws IOException {
        server.handler = exchange -> StandInS3.reply(
                exchange,
                200,
                "<ListBucketResult><IsTruncated>false</IsTruncated>"
                        + "<Contents><Key>lab/a</Key><Size>7</Size><StorageClass>GLACIER</StorageClass></Contents>"
                        + "<Contents><Key>lab/b</Key></Contents></ListBucketResult>");

        assertThat(open().listing("lab"))
                .containsExactly(new ObjectStore.Listed("a", 7, true), new ObjectStore.Listed("b", -1, false));
    }

    @Test
    void closingADownloadEarlyEndsItsConnection() throws IOException {
        CompletableFuture<IOException> ended = new CompletableFuture<>();
        server.handler = exchange -> {
            exchange.sendResponseHeaders(206, 1L << 50);
            try {
                while (!ended.isDone()) {
                    exchange.getResponseBody().write(new byte[8192]);
                }
            } catch (IOException e) {
                ended.complete(e);
            }
        };

        try (InputStream in = open().read("a", 0, 1L << 50)) {
            assertThat(in.read()).isZero();
        }

        assertThat(ended).succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void anInterruptEndsAWait() {
        Thread caller = Thread.currentThread();
        server.handler = exchange -> {
            caller.interrupt();
            server.stall();
        };
        settings = settings.with(S3Keys.TIMEOUT, Duration.ofHours(1));

        assertThatThrownBy(() -> open().list("lab")).isInstanceOf(InterruptedIOException.class);
        assertThat(Thread.interrupted()).isTrue();
    }

    private CertificateAuthority serveTlsFor(String host) throws Exception {
        CertificateAuthority ca = CertificateAuthority.root(
                "lab", "ca", SubjectTemplate.defaults(), Validity.startingNow(Instant.now()), new Random(1));
        IssuedCertificate own = ca.issueTls("store", List.of(host));
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(new KeyManager[] {TlsCredentials.ofPem(own.pem(), own.keyPem()).keyManager()}, null, null);
        HttpsServer https = HttpsServer.create();
        https.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.close();
        server = new StandInS3(https);

        settings = server.settings(directory);
        return ca;
    }

    @Test
    void tlsNeedsACertificateForTheHost() throws Exception {
        CertificateAuthority ca = serveTlsFor("127.0.0.2");
        settings = settings.with(
                S3Keys.CA_FILE,
                Optional.of(Files.write(directory.resolve("ca"), ca.own().pem().toByteArray())));

        assertThatIOException()
                .isThrownBy(() -> open().list("lab"))
                .withStackTraceContaining("the certificate is not for 127.0.0.1");
    }

    @Test
    void tlsNeedsTheRightCaAndAStalledUploadTimesOut() throws Exception {
        CertificateAuthority ca = serveTlsFor("127.0.0.1");
        assertThatIOException()
                .isThrownBy(() -> open().list("lab"))
                .withMessageStartingWith("the TLS handshake with 127.0.0.1");

        settings = settings.with(
                S3Keys.CA_FILE,
                Optional.of(Files.write(directory.resolve("ca"), ca.own().pem().toByteArray())));
        open().put("a", new Bytes(9));
        assertThat(server.objects).containsOnlyKeys("a");

        server.handler = exchange -> server.stall();
        settings = settings.with(S3Keys.TIMEOUT, SHORT);
        assertThatIOException()
                .isThrownBy(() -> open().put("b", new Bytes(16 << 20)))
                .withMessageStartingWith("the S3 store timed out after 200ms of waiting for it to accept an upload");
    }
}
