package dev.grapevine.ledger.archive;

import dev.grapevine.base.settings.ValueSource;

/** The service that the optional module for S3 provides, so that no other module depends on the AWS SDK. */
public interface S3Provider {
    /**
     * Returns the store that the keys below {@code ledger.retention.s3} describe, without contacting it.
     *
     * @throws IllegalArgumentException if the settings or a file that they name cannot be used
     */
    ObjectStore open(ValueSource settings);
}
