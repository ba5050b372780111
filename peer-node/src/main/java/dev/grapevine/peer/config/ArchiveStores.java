package dev.grapevine.peer.config;

import dev.grapevine.base.settings.Key;
import dev.grapevine.base.settings.LedgerKeys;
import dev.grapevine.base.settings.S3Keys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.ledger.archive.DirectoryStore;
import dev.grapevine.ledger.archive.ObjectStore;
import dev.grapevine.ledger.archive.S3Provider;
import dev.grapevine.node.config.Settings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/** Chooses the store of a peer's archive from its settings. */
public final class ArchiveStores {
    private ArchiveStores() {}

    /**
     * Returns the configured store, if there is one, without contacting it. The caller closes it.
     *
     * @throws IllegalArgumentException if the settings for S3 cannot be used, or its module is missing
     */
    public static Optional<ObjectStore> open(SettingValues settings) {
        if (settings.get(S3Keys.BUCKET).isEmpty()) {
            return settings.get(LedgerKeys.RETENTION_ARCHIVE_DIR).map(DirectoryStore::new);
        }
        return Optional.of(s3(S3Provider.class.getClassLoader()).open(settings));
    }

    static S3Provider s3(ClassLoader loader) {
        return ServiceLoader.load(S3Provider.class, loader)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the module for S3 is missing, and " + S3Keys.BUCKET
                        + " is set; add the dependency dev.grapevine:grapevine-s3"));
    }

    /** Adds the errors in the keys of the archive to a reading. */
    static void check(Settings settings) {
        String bucket = settings.get(S3Keys.BUCKET);
        String endpoint = settings.get(S3Keys.ENDPOINT);
        if (!endpoint.matches("|https?://[^/@?#\\s]+(/[^@?#\\s]*)?")) {
            settings.fault(
                    S3Keys.ENDPOINT,
                    endpoint.replaceAll(".*@", "(hidden)@").replaceAll("\\?.*", "?(hidden)"),
                    "it must be a URL such as https://s3.example.com:8333, without credentials or a query");
        }
        if (bucket.isEmpty()) {
            // A peer that ignored these keys would prune blocks that its operator expects in the archive.
            if (!endpoint.isEmpty()
                    || !settings.get(S3Keys.PREFIX).isEmpty()
                    || settings.get(S3Keys.ACCESS_KEY_FILE).isPresent()) {
                settings.fault(
                        S3Keys.BUCKET, bucket, "it must be set, because other keys below ledger.retention.s3 are");
            }
            return;
        }
        if (!bucket.matches("[\\w.-]+")) {
            settings.fault(
                    S3Keys.BUCKET,
                    bucket,
                    "it must be only the name of a bucket; a directory belongs in " + S3Keys.PREFIX);
        }
        settings.get(LedgerKeys.RETENTION_ARCHIVE_DIR)
                .ifPresent(directory -> settings.fault(
                        LedgerKeys.RETENTION_ARCHIVE_DIR,
                        directory,
                        "a peer has only one archive, and " + S3Keys.BUCKET + " is set too"));
        String source = settings.get(S3Keys.CREDENTIALS);
        for (Key<Optional<Path>> key : List.of(S3Keys.ACCESS_KEY_FILE, S3Keys.SECRET_KEY_FILE)) {
            if (source.equals("files") && settings.get(key).isEmpty()) {
                settings.fault(S3Keys.CREDENTIALS, source, "set " + key + ", or choose another source");
            }
        }
    }
}
