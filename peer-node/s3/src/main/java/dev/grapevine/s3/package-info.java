/** Keeps a peer's archive in an S3-compatible store. The AWS SDK signs and parses, and the JDK's HTTP client carries the requests. */
@NullMarked
package dev.grapevine.s3;

import org.jspecify.annotations.NullMarked;
