package dev.grapevine.base.settings;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Declares the keys of an archive in S3. No key holds a secret, so the configuration can be logged and shared. */
public final class S3Keys {
    public static final Section SECTION = new Section("Archive in S3");

    public static final Key<String> BUCKET = SECTION.text("ledger.retention.s3.bucket")
            .trait(Key.Trait.PROTECTION)
            .added(
                    "Existing [bucket](../operate/pruning.md#an-archive-in-s3) into which blocks are written before they are pruned, instead of `ledger.retention.archiveDir`.");

    public static final Key<String> PREFIX = SECTION.text("ledger.retention.s3.prefix")
            .trait(Key.Trait.PROTECTION)
            .added("Directory of the archive in the bucket.");

    public static final Key<String> ENDPOINT = SECTION.text("ledger.retention.s3.endpoint")
            .defaultNote("Amazon S3")
            .trait(Key.Trait.PROTECTION)
            .added("URL of the store, such as `https://s3.example.com:8333`.");

    public static final Key<String> REGION = SECTION.text("ledger.retention.s3.region")
            .defaultNote("`AWS_REGION`, or else us-east-1")
            .added("Region of the bucket.");

    public static final Key<Boolean> PATH_STYLE = SECTION.flag("ledger.retention.s3.pathStyle", true)
            .added("Whether requests name the bucket in their path. Otherwise they name it in their host.");

    public static final Key<Optional<Path>> CA_FILE = SECTION.path("ledger.retention.s3.caFile")
            .defaultNote("the system's CAs")
            .added("TLS CAs of the store.");

    public static final Key<String> CREDENTIALS = SECTION.word("ledger.retention.s3.credentials", "files")
            .oneOf("files", "environment", "profile", "web-identity", "container", "instance-metadata")
            .added(
                    "The only [source of credentials](ledger-operations.md#s3-credentials): `files`, `environment`, `profile`, `web-identity`, `container` or `instance-metadata`.");

    public static final Key<Optional<Path>> ACCESS_KEY_FILE = SECTION.path("ledger.retention.s3.accessKeyFile")
            .added("File with the access key ID, for the source `files`.");

    public static final Key<Optional<Path>> SECRET_KEY_FILE = SECTION.path("ledger.retention.s3.secretKeyFile")
            .added("File with the secret access key, for the source `files`.");

    public static final Key<Duration> TIMEOUT = SECTION.duration("ledger.retention.s3.timeout", "20s")
            .added("Longest wait for a response, and for each 256 KiB of an upload or a download.");

    private S3Keys() {}
}
