package dev.grapevine.cli.reads;

import com.google.common.collect.Lists;
import dev.grapevine.proto.admin.ChannelCondition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;

/**
 * The result of a read.
 *
 * @param parts the answer, or what has arrived of it before the error
 * @param error empty if the read was answered
 */
record Outcome(List<String> parts, End end, String error) {
    /** A read that takes longer counts as a hang. */
    static final Duration DEADLINE = Duration.ofSeconds(30);

    private static final Set<Status.Code> REFUSING = Set.of(
            Status.Code.UNAVAILABLE, Status.Code.FAILED_PRECONDITION, Status.Code.ABORTED, Status.Code.NOT_FOUND);

    /** A Go peer has the code UNKNOWN for these refusals too. */
    private static final Pattern WITHOUT_CODE = Pattern.compile("chaincode response 500|endorse requests are blocked");

    private static final Pattern ACCIDENT = Pattern.compile(
            "(?i)exception|internal error|unexpected|\\bnull\\b|timeout|timed out|deadline|INTERNAL:|^\\s*$");

    enum End {
        ANSWERED,
        REFUSED,
        /** An internal error or a hang. */
        FAILED
    }

    /** An interface has reported an error in its own way, such as a status or an exit code. */
    static final class Refusal extends Exception {
        private static final long serialVersionUID = 1L;

        Refusal(String message) {
            super(message);
        }
    }

    static Outcome of(Read read, Node node) {
        List<String> parts = new CopyOnWriteArrayList<>();
        try {
            read.action().run(node, parts::add);
            return new Outcome(List.copyOf(parts), End.ANSWERED, "");
        } catch (Exception e) {
            Throwable cause = e instanceof ExecutionException && e.getCause() != null ? e.getCause() : e;
            if (isDeliberate(cause)) {
                return new Outcome(List.copyOf(parts), End.REFUSED, cause.toString());
            }
            List<String> conditions = Lists.transform(node.status().getConditionsList(), ChannelCondition::getName);
            return new Outcome(
                    List.copyOf(parts),
                    End.FAILED,
                    "after " + parts.size() + " parts, with the conditions " + conditions + ": " + cause);
        }
    }

    private static boolean isDeliberate(Throwable error) {
        String message = String.valueOf(error.getMessage());
        if (ACCIDENT.matcher(message).find()) {
            return false;
        } else if (error instanceof StatusRuntimeException call) {
            return call.getCause() == null
                    && (REFUSING.contains(call.getStatus().getCode())
                            || WITHOUT_CODE.matcher(message).find());
        }
        // The libraries promise an IllegalStateException.
        return error instanceof Refusal
                || (error instanceof IllegalStateException && !(error instanceof CancellationException));
    }

    /** Whether this is a healthy peer's answer, or the beginning of it before an error. */
    boolean agreesWith(List<String> healthy) {
        return end == End.ANSWERED
                ? parts.equals(healthy)
                : parts.size() <= healthy.size() && parts.equals(healthy.subList(0, parts.size()));
    }
}
