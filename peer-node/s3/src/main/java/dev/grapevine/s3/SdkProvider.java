package dev.grapevine.s3;

import dev.grapevine.base.settings.S3Keys;
import dev.grapevine.base.settings.ValueSource;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.crypto.pem.SystemCas;
import dev.grapevine.ledger.archive.ObjectStore;
import dev.grapevine.ledger.archive.S3Provider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.client.builder.AwsSyncClientBuilder;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.sts.StsClient;

/** Builds the SDK's clients from a peer's settings. */
public final class SdkProvider implements S3Provider {
    static final int ATTEMPTS = 3;

    @Override
    public ObjectStore open(ValueSource settings) {
        String endpoint = settings.get(S3Keys.ENDPOINT);
        SdkHttpClient http = new JdkHttpClient(tls(settings), settings.get(S3Keys.TIMEOUT));
        Region region = region(settings);
        try {
            Credentials credentials = new Credentials(
                    settings,
                    () -> configure(StsClient.builder(), http, region)
                            .credentialsProvider(AnonymousCredentialsProvider.create())
                            .build());
            // Several stores reject the SDK's own checksums and chunked encoding, or store them as part of the object.
            S3ClientBuilder client = configure(S3Client.builder(), http, region)
                    .credentialsProvider(credentials)
                    .forcePathStyle(settings.get(S3Keys.PATH_STYLE))
                    .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                    .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                    .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false));
            if (!endpoint.isEmpty()) {
                client.endpointOverride(URI.create(endpoint));
            }
            return new S3Store(client.build(), credentials, settings.get(S3Keys.BUCKET), settings.get(S3Keys.PREFIX));
        } catch (SdkException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the settings below ledger.retention.s3 cannot be used: " + e.getMessage(), e);
        }
    }

    /** Without an explicit region and defaults mode, the SDK may ask the instance metadata service for either. */
    private static <B extends AwsClientBuilder<B, ?> & AwsSyncClientBuilder<B, ?>> B configure(
            B builder, SdkHttpClient http, Region region) {
        return builder.httpClient(http)
                .region(region)
                .defaultsMode(DefaultsMode.STANDARD)
                .overrideConfiguration(
                        client -> client.retryStrategy(AwsRetryStrategy.standardRetryStrategy().toBuilder()
                                .maxAttempts(ATTEMPTS)
                                .build()));
    }

    private static Region region(ValueSource settings) {
        return Optional.of(settings.get(S3Keys.REGION))
                .filter(name -> !name.isEmpty())
                .or(SdkSystemSetting.AWS_REGION::getStringValue)
                .filter(name -> !name.isBlank())
                .map(Region::of)
                .orElse(Region.US_EAST_1);
    }

    private static SSLContext tls(ValueSource settings) {
        Optional<Path> file = settings.get(S3Keys.CA_FILE);
        try {
            if (file.isEmpty() && settings.get(S3Keys.ENDPOINT).startsWith("http:")) {
                return SSLContext.getDefault();
            }
            List<X509Certificate> cas = file.isPresent()
                    ? PemText.read(file.get()).certificates()
                    : SystemCas.of(System.getenv(), S3Keys.CA_FILE.name());
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {TlsTrust.manager(cas)}, null);
            return context;
        } catch (IOException | GeneralSecurityException | IllegalArgumentException | UncheckedIOException e) {
            throw new IllegalArgumentException(
                    "the CAs for " + S3Keys.CA_FILE + " cannot be used: " + e.getMessage(), e);
        }
    }
}
