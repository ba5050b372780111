package dev.grapevine.s3;

import dev.grapevine.ledger.archive.ObjectStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Keeps objects below a prefix of a bucket. It uses only listings, plain uploads and ranged reads, which all compatible stores have. */
final class S3Store implements ObjectStore {
    private static final int RANGE_NOT_SATISFIABLE = 416;
    private static final Pattern CONTENT_RANGE = Pattern.compile("bytes (\\d{1,18})-\\d+/(\\d{1,18})");

    /** This ends the listing of a store that always announces another page. */
    private static final int MOST_PAGES = 100;

    private static final Set<String> COLD = Set.of("GLACIER", "DEEP_ARCHIVE");

    private final S3Client client;
    private final Credentials credentials;
    private final String bucket;
    private final String prefix;

    S3Store(S3Client client, Credentials credentials, String bucket, String prefix) {
        this.client = client;
        this.credentials = credentials;
        this.bucket = bucket;
        this.prefix = asDirectory(prefix);
    }

    private static String asDirectory(String path) {
        return (path + "/").replaceAll("/+", "/").replaceFirst("^/", "");
    }

    @Override
    public List<Listed> listing(String directory) throws IOException {
        String start = prefix + asDirectory(directory);
        ListObjectsV2Request.Builder request =
                ListObjectsV2Request.builder().bucket(bucket).prefix(start).delimiter("/");
        List<Listed> objects = new ArrayList<>();
        try {
            for (int pages = 0; pages < MOST_PAGES; pages++) {
                ListObjectsV2Response page = client.listObjectsV2(request.build());
                if (page.isTruncated() == null) {
                    throw S3Errors.notS3(describe(directory));
                }
                for (S3Object object : page.contents()) {
                    // Some tools mark a directory with an empty object of its name.
                    if (object.key().startsWith(start) && !object.key().endsWith("/")) {
                        objects.add(new Listed(
                                object.key().substring(start.length()),
                                Objects.requireNonNullElse(object.size(), -1L),
                                COLD.contains(String.valueOf(object.storageClassAsString()))));
                    }
                }
                if (!page.isTruncated()) {
                    return objects;
                }
                request.continuationToken(page.nextContinuationToken());
            }
        } catch (RuntimeException e) {
            throw S3Errors.of(e, describe(directory));
        }
        throw new IOException(
                "the S3 listing does not end after " + MOST_PAGES + " pages (" + describe(directory) + ")");
    }

    @Override
    public void put(String name, Content content) throws IOException {
        String md5 = md5(content);
        try (Reopening body = new Reopening(content)) {
            client.putObject(
                    request -> request.bucket(bucket).key(prefix + name).contentMD5(md5),
                    RequestBody.fromContentProvider(body::next, content.size(), "application/octet-stream"));
        } catch (RuntimeException e) {
            throw S3Errors.of(e, describe(name));
        }
    }

    /** MD5 is the only checksum that all stores compare before they keep an object. */
    private static String md5(Content content) throws IOException {
        try (InputStream in = content.open()) {
            MessageDigest digest = MessageDigest.getInstance("MD5");
            in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
            return Base64.getEncoder().encodeToString(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IOException("this Java runtime lacks MD5, which uploads to S3 need", e);
        }
    }

    /** This reads the first byte, because the response to a HEAD request cannot tell a missing object from a missing bucket. */
    @Override
    public OptionalLong size(String name) throws IOException {
        try (Range first = get(name, 0, 1)) {
            if (first == null) {
                return OptionalLong.of(0);
            }
            first.drain();
            return OptionalLong.of(first.objectSize);
        } catch (NoSuchFileException e) {
            return OptionalLong.empty();
        }
    }

    @Override
    public InputStream read(String name, long offset, long length) throws IOException {
        return new ResumingStream(
                done -> Objects.requireNonNullElseGet(
                        get(name, offset + done, length - done), InputStream::nullInputStream),
                length);
    }

    /** Returns null if the object ends before the offset. */
    private @Nullable Range get(String name, long offset, long length) throws IOException {
        String range =
                "bytes=" + offset + "-" + (length > Long.MAX_VALUE - offset ? "" : offset + Math.max(length, 1) - 1);
        ResponseInputStream<GetObjectResponse> body;
        try {
            body = client.getObject(
                    request -> request.bucket(bucket).key(prefix + name).range(range));
        } catch (RuntimeException e) {
            if (e instanceof S3Exception refusal && refusal.statusCode() == RANGE_NOT_SATISFIABLE) {
                return null;
            }
            throw S3Errors.of(e, describe(name));
        }
        GetObjectResponse response = body.response();
        // A store may answer a range that covers the object with the whole object.
        Matcher sent = CONTENT_RANGE.matcher(
                Objects.requireNonNullElse(response.contentRange(), "bytes 0-0/" + response.contentLength()));
        if (!sent.matches() || Long.parseLong(sent.group(1)) != offset) {
            body.abort();
            throw new IOException("the S3 store ignored the requested range (" + describe(name) + ")");
        }
        return new Range(body, Long.parseLong(sent.group(2)), describe(name));
    }

    @Override
    public String describe(String name) {
        return "s3://" + bucket + "/" + prefix + name;
    }

    @Override
    public void close() {
        client.close();
        credentials.close();
    }

    /** Opens the content each time that the SDK signs or sends it. The SDK does not close all of those streams. */
    private static final class Reopening implements AutoCloseable {
        private final Content content;
        private InputStream last = InputStream.nullInputStream();

        Reopening(Content content) {
            this.content = content;
        }

        InputStream next() {
            try {
                last.close();
                last = content.open();
                return last;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() throws IOException {
            last.close();
        }
    }

    /** The SDK's stream throws unchecked exceptions on an interrupted thread, even when it is closed. */
    private static final class Range extends InputStream {
        private final ResponseInputStream<?> body;
        private final long objectSize;
        private final String url;

        Range(ResponseInputStream<?> body, long objectSize, String url) {
            this.objectSize = objectSize;
            this.body = body;
            this.url = url;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            try {
                return body.read(into, offset, length);
            } catch (IOException | RuntimeException e) {
                throw S3Errors.of(e, url);
            }
        }

        /** Reads a body of one byte to its end, so that the connection is used again. */
        void drain() {
            try {
                readNBytes(2);
            } catch (IOException e) {
                // The headers have given the size already.
            }
        }

        @Override
        public void close() {
            body.abort();
        }
    }
}
