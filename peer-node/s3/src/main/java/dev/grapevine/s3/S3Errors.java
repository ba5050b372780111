package dev.grapevine.s3;

import dev.grapevine.base.Printable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Turns the SDK's exceptions into errors that begin with their cause. */
final class S3Errors {
    private static final String NOT_S3 =
            "the server does not answer as an S3 store; check ledger.retention.s3.endpoint";

    private static final Pattern KMS = Pattern.compile("\\bkms:[A-Z]|\\bKMS\\b");

    private S3Errors() {}

    /** Returns the error of a request for the object or directory at {@code url}. */
    static IOException of(Exception failure, String url) {
        if (Thread.currentThread().isInterrupted()) {
            return new InterruptedIOException("the S3 request was interrupted: " + url);
        }
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof S3Exception refusal) {
                return refused(refusal, url);
            }
            if (cause instanceof XMLStreamException xml) {
                return xml.getNestedException() instanceof IOException reading ? of(reading, url) : notS3(url);
            }
            if (cause instanceof IOException || cause instanceof Credentials.MissingException) {
                return new IOException(Printable.reason(cause) + " (" + url + ")", cause);
            }
        }
        return new IOException("the S3 request failed: " + Printable.reason(failure) + " (" + url + ")", failure);
    }

    static IOException notS3(String url) {
        return new IOException(NOT_S3 + " (" + url + ")");
    }

    /** The store's own message is left out, because some stores repeat the request's token in it. */
    private static IOException refused(S3Exception refusal, String url) {
        AwsErrorDetails details = refusal.awsErrorDetails();
        String code = details == null ? "" : Objects.requireNonNullElse(details.errorCode(), "");
        if (code.equals("NoSuchKey")) {
            return new NoSuchFileException(url);
        }
        String said = details == null ? "" : Objects.requireNonNullElse(details.errorMessage(), "");
        boolean isOfKms = code.startsWith("KMS.")
                || (code.equals("AccessDenied") && KMS.matcher(said).find());
        String cause = switch (isOfKms ? "KMS" : code) {
            case "KMS" ->
                "the S3 bucket's KMS key cannot be used; it must be enabled, and the credentials need"
                        + " kms:GenerateDataKey and kms:Decrypt";
            case "NoSuchBucket" -> "the S3 bucket does not exist; create it, or correct ledger.retention.s3.bucket";
            case "InvalidAccessKeyId", "SignatureDoesNotMatch", "InvalidToken" -> "the S3 credentials are wrong";
            case "ExpiredToken" -> "the S3 credentials have expired";
            case "AccessDenied" ->
                "the S3 store denies access; the credentials need s3:ListBucket, s3:GetObject and s3:PutObject";
            case "RequestTimeTooSkewed" -> "the clock of this machine differs too much from the clock of the S3 store";
            case "PermanentRedirect", "AuthorizationHeaderMalformed", "IllegalLocationConstraintException" ->
                "the S3 bucket is in another region; correct ledger.retention.s3.region";
            case "InvalidObjectState" -> "the S3 object is in a storage class that cannot be read directly";
            case "BadDigest" -> "the S3 store received other bytes than were sent";
            case "" -> refusal.statusCode() >= 500 ? "the S3 store is unavailable" : NOT_S3;
            default -> refusal.statusCode() >= 500 ? "the S3 store is unavailable" : "the S3 store refused the request";
        };
        return new IOException(cause + " (" + url + ": HTTP " + refusal.statusCode()
                + (code.matches("[\\w.]{1,64}") ? " " + code : "") + ")");
    }
}
