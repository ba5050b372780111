package dev.grapevine.s3;

import dev.grapevine.base.settings.Key;
import dev.grapevine.base.settings.S3Keys;
import dev.grapevine.base.settings.ValueSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;
import software.amazon.awssdk.profiles.ProfileProperty;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/** Takes credentials from the one source that the operator has chosen. Files are read for each request, so keys can be rotated. */
final class Credentials implements AwsCredentialsProvider, SdkAutoCloseable {
    /** The source has no usable credentials. */
    static final class MissingException extends RuntimeException {
        MissingException(String source, RuntimeException cause) {
            super("no S3 credentials are available from the source '" + source + "': " + cause.getMessage(), cause);
        }
    }

    private final String name;
    private final AwsCredentialsProvider source;

    /** @param sts builds the client that exchanges a web identity token */
    Credentials(ValueSource settings, Supplier<StsClient> sts) {
        name = settings.get(S3Keys.CREDENTIALS);
        source = switch (name) {
            case "files" ->
                () -> AwsBasicCredentials.create(
                        read(settings, S3Keys.ACCESS_KEY_FILE), read(settings, S3Keys.SECRET_KEY_FILE));
            case "environment" -> EnvironmentVariableCredentialsProvider.create();
            case "profile" -> Credentials::ofProfile;
            case "web-identity" ->
                StsWebIdentityTokenFileCredentialsProvider.builder()
                        .stsClient(sts.get())
                        .build();
            case "container" -> ContainerCredentialsProvider.builder().build();
            case "instance-metadata" ->
                InstanceProfileCredentialsProvider.builder().build();
            default -> throw new IllegalArgumentException(name + " is not a source of credentials");
        };
    }

    @Override
    public AwsCredentials resolveCredentials() {
        try {
            return source.resolveCredentials();
        } catch (RuntimeException e) {
            throw new MissingException(name, e);
        }
    }

    /** The error leaves out the path, in case the operator has set the key to the secret itself. */
    private static String read(ValueSource settings, Key<Optional<Path>> key) {
        try {
            return Files.readString(settings.get(key).orElseThrow()).strip();
        } catch (IOException e) {
            throw new IllegalStateException(
                    "the file in " + key + " cannot be read (" + e.getClass().getSimpleName() + ")");
        }
    }

    /** The SDK's own provider would follow a profile to instance metadata, or to a process without a deadline. */
    private static AwsCredentials ofProfile() {
        String name = ProfileFileSystemSetting.AWS_PROFILE.getStringValueOrThrow();
        Profile profile = ProfileFile.defaultProfileFile()
                .profile(name)
                .orElseThrow(() -> new IllegalStateException("the profile '" + name + "' does not exist"));
        Optional<String> access = profile.property(ProfileProperty.AWS_ACCESS_KEY_ID);
        Optional<String> secret = profile.property(ProfileProperty.AWS_SECRET_ACCESS_KEY);
        if (access.isEmpty()
                || secret.isEmpty()
                || profile.property(ProfileProperty.ROLE_ARN).isPresent()) {
            throw new IllegalStateException("the profile '" + name
                    + "' must have aws_access_key_id and aws_secret_access_key, and no role_arn");
        }
        return profile.property(ProfileProperty.AWS_SESSION_TOKEN)
                .<AwsCredentials>map(token -> AwsSessionCredentials.create(access.get(), secret.get(), token))
                .orElseGet(() -> AwsBasicCredentials.create(access.get(), secret.get()));
    }

    @Override
    public void close() {
        if (source instanceof SdkAutoCloseable closeable) {
            closeable.close();
        }
    }
}
