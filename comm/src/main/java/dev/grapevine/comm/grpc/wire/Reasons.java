package dev.grapevine.comm.grpc.wire;

import com.google.common.base.Throwables;
import dev.grapevine.base.Printable;
import dev.grapevine.comm.grpc.tls.CertificateFaults;
import io.grpc.Status;

/**
 * Describes the failure of a call for a person, in one line: gRPC's own words and those of the deepest cause, which names the
 * fault.
 */
public final class Reasons {
    private Reasons() {}

    /** Words for the log. */
    public static String of(Status status) {
        StringBuilder text = new StringBuilder(status.getCode().name());
        if (status.getDescription() != null) {
            // the lines after the first are about Netty's handlers
            status.getDescription()
                    .lines()
                    .findFirst()
                    .ifPresent(first -> text.append(": ").append(first));
        }
        Throwable deepest = status.getCause() == null ? null : Throwables.getRootCause(status.getCause());
        if (deepest != null && deepest.getMessage() != null) {
            text.append(" (")
                    .append(CertificateFaults.of(status.getCause()).orElse(deepest.getMessage()))
                    .append(')');
        }
        return Printable.of(text.toString());
    }
}
