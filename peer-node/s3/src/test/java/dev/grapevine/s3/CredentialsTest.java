package dev.grapevine.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.grapevine.base.settings.S3Keys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.ledger.archive.ObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** System properties stand for the SDK's environment variables. They point every service that has credentials at a mock on loopback. */
class CredentialsTest {
    private final Properties before = (Properties) System.getProperties().clone();
    private final Instant expiry = Instant.now().plus(Duration.ofHours(1)).truncatedTo(ChronoUnit.SECONDS);

    @TempDir
    Path directory;

    private StandInS3 server;
    private StandInS3 metadata;
    private StandInS3 sts;
    private SettingValues settings;

    @BeforeEach
    void start() throws IOException {
        server = new StandInS3();
        settings = server.settings(directory);
        metadata = new StandInS3();
        metadata.handler = exchange -> StandInS3.reply(
                exchange,
                200,
                exchange.getRequestURI().getPath().endsWith("/role")
                        ? "{\"AccessKeyId\":\"FROMMETADATA\",\"SecretAccessKey\":\"hush\",\"Token\":\"t\",\"Expiration\":\""
                                + expiry + "\"}"
                        : "role");
        sts = new StandInS3();
        System.setProperty("aws.ec2MetadataServiceEndpoint", metadata.url());
        System.setProperty("aws.disableEc2Metadata", "false");
        System.setProperty("aws.containerServiceEndpoint", metadata.url());
        System.setProperty("aws.endpointUrlSts", sts.url());
        System.setProperty("aws.configFile", directory.resolve("config").toString());
        System.setProperty(
                "aws.sharedCredentialsFile", directory.resolve("credentials").toString());
        System.setProperty("aws.profile", "peer");
        // In this mode, the SDK asks the metadata service for the machine's region.
        System.setProperty("aws.defaultsMode", "auto");
    }

    @AfterEach
    void stop() {
        System.setProperties(before);
        server.close();
        metadata.close();
        sts.close();
        // The SDK caches its region, so only the first test of a JVM would see that request.
        assertThat(metadata.requests).as("requests for metadata").isEmpty();
    }

    /** Returns the authorization of a request with credentials from a source. */
    private String authorization(String source) throws IOException {
        try (ObjectStore store = new SdkProvider().open(settings.with(S3Keys.CREDENTIALS, source))) {
            store.list("lab");
        }
        return lastHeader("Authorization");
    }

    private String lastHeader(String name) {
        return server.requests.get(server.requests.size() - 1).getFirst(name);
    }

    @Test
    void filesAreReadForEachRequest() throws IOException {
        ObjectStore store = new SdkProvider().open(settings);
        store.list("lab");
        assertThat(lastHeader("Authorization")).contains("Credential=FROMFILE/");

        Files.writeString(directory.resolve("access"), "ROTATED");
        store.list("lab");
        assertThat(lastHeader("Authorization")).contains("Credential=ROTATED/");

        Files.delete(directory.resolve("secret"));
        assertThatIOException()
                .isThrownBy(() -> store.list("lab"))
                .withMessageStartingWith(
                        "no S3 credentials are available from the source 'files': the file in ledger.retention.s3.secretKeyFile");
    }

    @Test
    void bothKeysInOneFileDoNotReachTheError() throws IOException {
        Files.writeString(directory.resolve("access"), "FROMFILE\nhush\n");

        assertThatIOException()
                .isThrownBy(() -> authorization("files"))
                .withMessageContaining("line break")
                .withMessageNotContaining("hush");
    }

    @Test
    void theKeyDecidesTheRegionBeforeTheEnvironment() throws IOException {
        System.setProperty("aws.region", "eu-west-1");
        assertThat(authorization("files")).contains("/eu-west-1/s3/");

        settings = settings.with(S3Keys.REGION, "garage");
        assertThat(authorization("files")).contains("/garage/s3/");
    }

    @Test
    void anEmptyEnvironmentDoesNotFallBackToInstanceMetadata() {
        assumeTrue(System.getenv("AWS_ACCESS_KEY_ID") == null);

        assertThatIOException()
                .isThrownBy(() -> authorization("environment"))
                .withMessageStartingWith("no S3 credentials are available from the source 'environment'");
    }

    @Test
    void aProfileGivesItsKeysAndNeverLeadsToInstanceMetadata() throws IOException {
        Path file = directory.resolve("credentials");
        Files.writeString(
                file, "[peer]\naws_access_key_id=FROMPROFILE\naws_secret_access_key=hush\naws_session_token=session\n");
        assertThat(authorization("profile")).contains("Credential=FROMPROFILE/");
        assertThat(lastHeader("X-Amz-Security-Token")).isEqualTo("session");

        Files.writeString(file, "[peer]\nrole_arn=arn:aws:iam::1:role/peer\ncredential_source=Ec2InstanceMetadata\n");
        assertThatIOException()
                .isThrownBy(() -> authorization("profile"))
                .withMessageContaining("the profile 'peer' must have");
    }

    @Test
    void aWebIdentityIsExchangedWithoutInstanceMetadata() throws IOException {
        System.setProperty("aws.roleArn", "arn:aws:iam::1:role/peer");
        System.setProperty(
                "aws.webIdentityTokenFile",
                Files.writeString(directory.resolve("token"), "jwt").toString());
        sts.handler = exchange -> StandInS3.reply(
                exchange,
                new String(exchange.getRequestBody().readAllBytes(), UTF_8).contains("WebIdentityToken=jwt")
                        ? 200
                        : 403,
                """
                <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
                <AccessKeyId>FROMSTS</AccessKeyId><SecretAccessKey>hush</SecretAccessKey><SessionToken>t</SessionToken><Expiration>%s</Expiration>
                </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
                """.formatted(expiry));

        assertThat(authorization("web-identity")).contains("Credential=FROMSTS/");
    }

    @Test
    void metadataServicesAreAskedOnceTheyAreChosen() throws IOException {
        assertThat(authorization("instance-metadata")).contains("Credential=FROMMETADATA/");

        System.setProperty("aws.containerCredentialsPath", "/role");
        assertThat(authorization("container")).contains("Credential=FROMMETADATA/");
        assertThat(metadata.requests)
                .as("a token, the role, its keys, and the container's keys")
                .hasSize(4);
        metadata.requests.clear();
    }
}
