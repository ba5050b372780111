package dev.grapevine.services;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Printable;
import dev.grapevine.proto.Rejection;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Names refused callers in the log, so that an operator can find out who still uses a revoked certificate. Each caller gets one line in a
 * minute, and all together {@value #MOST_LINES}. The name is the caller's claim, which nothing may have verified. Safe from any thread.
 *
 * <p>A request gets no line if it is refused because its timestamp or its TLS binding is wrong, or because the caller
 * is not a member of the collection that it reads.
 */
final class RefusedCallers {
    static final int MOST_LINES = 20;
    static final Duration WINDOW = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(RefusedCallers.class);
    private static final int MAX_IDENTITY_BYTES = 16 * 1024;
    private static final int MAX_TEXT = 300;

    private final LongSupplier nanoTime;
    private final Consumer<String> lines;
    /** The hashes of the identities that have had their line in this window. */
    private final Set<Integer> named = new HashSet<>();

    private long windowStart;
    private long omitted;

    RefusedCallers() {
        this(System::nanoTime, line -> LOG.warn("Refused a caller: {}", line));
    }

    RefusedCallers(LongSupplier nanoTime, Consumer<String> lines) {
        this.nanoTime = nanoTime;
        this.lines = lines;
        this.windowStart = nanoTime.getAsLong();
    }

    /** @param channel empty for a request to the peer as a whole */
    void report(String channel, String resource, ByteString identity, Rejection why) {
        long omittedBefore = takeTurn(identity.hashCode());
        if (omittedBefore >= 0) {
            lines.accept(describe(identity) + (channel.isEmpty() ? "" : " channel=" + text(channel)) + " resource="
                    + text(resource) + " reason=" + why.reason()
                    + (omittedBefore > 0 ? " omittedRefusals=" + omittedBefore : ""));
        }
    }

    /** Returns how many refusals have had no line since the last one, or -1 if this one gets none either. */
    private synchronized long takeTurn(int caller) {
        long now = nanoTime.getAsLong();
        if (now - windowStart >= WINDOW.toNanos()) {
            windowStart = now;
            named.clear();
        }
        if (named.size() >= MOST_LINES || !named.add(caller)) {
            omitted++;
            return -1;
        }
        long before = omitted;
        omitted = 0;
        return before;
    }

    private static String describe(ByteString identity) {
        if (identity.size() > MAX_IDENTITY_BYTES) {
            return "identity=oversized";
        }
        SerializedIdentity parsed;
        try {
            parsed = SerializedIdentity.parseFrom(identity);
        } catch (InvalidProtocolBufferException e) {
            return "identity=malformed";
        }
        String organisation = "mspId=" + text(parsed.getMspid());
        try {
            X509Certificate certificate = (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(parsed.getIdBytes().newInput());
            return organisation + " subject='"
                    + text(certificate.getSubjectX500Principal().getName()) + "' issuer='"
                    + text(certificate.getIssuerX500Principal().getName()) + "' serial="
                    + text(certificate.getSerialNumber().toString(16));
        } catch (CertificateException | RuntimeException idemixOrMalformed) {
            return organisation + " certificate=none";
        }
    }

    private static String text(String claimed) {
        return Printable.of(claimed.length() > MAX_TEXT ? claimed.substring(0, MAX_TEXT) + "…" : claimed);
    }
}
