package dev.grapevine.comm.grpc;

/**
 * The memory of the requests that are being served. A call may keep its request for as long as it waits for a chaincode, a commit or the next
 * block. This class is safe from any thread.
 */
final class ServedBytes {
    /** Requests up to this size are bounded by the concurrency limits alone, so that large requests cannot keep them out. */
    static final int FREE = 8 << 10;

    private final long limit;
    private long taken;

    ServedBytes(long limit) {
        this.limit = limit;
    }

    Charge open() {
        return new Charge();
    }

    String refusal() {
        return "too many large requests: the requests being served may take " + limit
                + " bytes together, which is an eighth of the heap; try again";
    }

    /** The charge for one call. A stream is charged for the largest of its requests. */
    final class Charge {
        private long bytes;
        private boolean closed;

        /** Charges for a request, and returns false if there is no room for it. */
        boolean raiseTo(long request) {
            if (request <= FREE) {
                return true;
            }
            synchronized (ServedBytes.this) {
                long more = closed ? 0 : Math.max(0, request - bytes);
                if (more > limit - taken) {
                    return false;
                }
                bytes += more;
                taken += more;
                return true;
            }
        }

        void close() {
            synchronized (ServedBytes.this) {
                taken -= bytes;
                bytes = 0;
                closed = true;
            }
        }
    }
}
