package dev.grapevine.gossip;

import dev.grapevine.base.time.Workers;
import dev.grapevine.comm.ReceivedMessage;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.gossip.GossipMessage.ContentCase;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks of small messages that run on the workers, bounded by the bytes they are about. When the bound is reached further checks
 * are refused: what a peer sent then counts as lost, and the pull brings it again.
 */
public final class Verifications {
    private static final Logger LOG = LoggerFactory.getLogger(Verifications.class);

    /** The charge of the smallest check, so that many tiny messages cannot queue without end. */
    private static final long MIN_CHARGE_BYTES = 4096;

    private final Workers workers;
    private final long maxBytes;
    private final Consumer<String> drop;
    private long bytesInFlight;

    /**
     * @param maxBytes bound on the bytes under verification; one check alone may exceed it
     * @param drop counts what is refused, by its reason
     */
    public Verifications(Workers workers, long maxBytes, Consumer<String> drop) {
        this.workers = workers;
        this.maxBytes = maxBytes;
        this.drop = drop;
    }

    /**
     * Runs {@code check} on a worker and {@code done} on the loop with what it found: false too if the check itself fails, which is
     * our fault and logged as such.
     *
     * @param bytes what the check is about
     * @return false if too much is under way; then neither runs
     */
    public boolean submit(long bytes, Callable<Boolean> check, Consumer<Boolean> done) {
        return submit(false, bytes, check, done);
    }

    private boolean submit(boolean first, long bytes, Callable<Boolean> check, Consumer<Boolean> done) {
        long charge = Math.max(bytes, MIN_CHARGE_BYTES);
        if (bytesInFlight > 0 && bytesInFlight + charge > maxBytes) {
            drop.accept("verification-backlog");
            return false;
        }
        bytesInFlight += charge;
        workers.submit(first, check, (passed, fault) -> {
            bytesInFlight -= charge;
            if (fault != null) {
                LOG.error("A verification failed unexpectedly, so its input is rejected", fault);
            }
            done.accept(passed != null && passed);
        });
        return true;
    }

    /**
     * The same for a message that counts against the budget of its link until the check is done. A push of private data goes first, because its
     * endorsement fails after three seconds.
     */
    public void submit(ReceivedMessage received, Callable<Boolean> check, Consumer<Boolean> done) {
        Runnable release = received.hold();
        boolean isPush = received.message().type() == ContentCase.PRIVATE_DATA;
        boolean started = submit(isPush, received.message().size(), check, passed -> {
            release.run();
            done.accept(passed);
        });
        if (!started) {
            release.run();
        }
    }
}
