package dev.grapevine.comm.grpc.admission;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.proto.Rejection;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The large request of a unary call, which is collected here and not in gRPC. It arrives at its sender's pace, moves to the {@link RequestSpool}
 * if the heap has no room for it, and waits in the {@link RequestQueue} when it is complete. Its bytes return to the flow control window as soon as
 * they are stored. Only the connection's thread uses this class.
 *
 * <p>Requests begin to move to the spool when those that are still arriving take about half of the memory that is
 * allowed for incomplete requests.
 */
final class LargeRequest {
    /** A request up to this size goes straight to gRPC, so neither the disk nor a chaincode that hangs can hold it up. */
    static final int ORDINARY = 32 << 10;

    private static final Rejection WRONG_LENGTH =
            new Rejection(RequestSizes.REASON, "the request does not have the length that it announces");

    private final CallStream stream;
    private final InboundCall call;
    private final RequestSizes sizes;
    private final int size;
    private final String method;
    private final List<byte[]> onHeap = new ArrayList<>();
    private RequestSpool.@Nullable Entry onDisk;
    private RequestQueue.@Nullable Ticket ticket;
    private ByteString head = ByteString.EMPTY;
    private long received;
    private long written;
    private long returned;
    private boolean isWriting;
    private boolean isComplete;

    LargeRequest(CallStream stream, InboundCall call, RequestSizes sizes, int size, String method) {
        this.stream = stream;
        this.call = call;
        this.sizes = sizes;
        this.size = size;
        this.method = method;
    }

    void add(byte[] frame, boolean endOfStream) {
        received += frame.length;
        isComplete = endOfStream;
        if (received > size || (endOfStream && received < size)) {
            call.refuse(WRONG_LENGTH);
            return;
        }
        if (frame.length > 0) {
            onHeap.add(frame);
            head = head.concat(ByteString.copyFrom(frame, 0, Math.min(frame.length, RequestTarget.HEAD - head.size())));
        }
        RequestSpool spool = sizes.spool();
        if (onDisk == null && spool != null && needs(spool) && !spool.isStalled()) {
            onDisk = spool.open(call, sizes.message());
        }
        if (onDisk != null && spool != null) {
            onHeap.forEach(onDisk::add);
            onHeap.clear();
            // Each new stream may send a whole window, so the windows alone do not bound a burst that outruns the disk.
            call.connection().pause.pauseWhile(() -> isBehind(spool));
        } else if (size > sizes.onHeap()) {
            call.refuse(RequestSpool.UNAVAILABLE);
        } else {
            stored(received);
        }
        proceed();
    }

    private boolean needs(RequestSpool spool) {
        return size > sizes.onHeap() || (!call.mayStayOnHeap() && !spool.hasJustFailed());
    }

    /** Late requests go before a connection waits. They would fill the account, and new ones would then spend their time unseen in the sender's queue. */
    private boolean isBehind(RequestSpool spool) {
        long unwritten = spool.unwritten();
        return unwritten > 0 && !spool.isStalled() && !call.makeRoomOnHeap(unwritten);
    }

    private void stored(long bytes) {
        if (bytes > returned) {
            stream.consume((int) (bytes - returned));
            returned = bytes;
        }
    }

    private void proceed() {
        if (isWriting || call.isOver()) {
            return;
        }
        if (onDisk != null && written < received) {
            isWriting = true;
            onDisk.write(this::wrote);
        } else if (isComplete && onDisk != null && size > sizes.onHeap()) {
            onDisk.handOver(size, CallStream.statusOf(sizes.exceedsHeap(size))).ifPresent(this::serveFromFile);
        } else if (isComplete) {
            ticket = sizes.queue().enter(call, size, method, RequestTarget.of(method, head), this::read);
        }
    }

    private void wrote(List<byte[]> frames) {
        isWriting = false;
        if (!call.isOver()) {
            int bytes = RequestSpool.bytesOf(frames);
            written += bytes;
            call.bring(-bytes - (long) frames.size() * InboundCall.FRAME);
            stored(written);
            proceed();
        }
    }

    private void read() {
        if (onDisk != null) {
            onDisk.read(size, this::serve);
        } else {
            serve(ByteString.copyFrom(
                    onHeap.stream().map(UnsafeByteOperations::unsafeWrap).toList()));
        }
    }

    private void serveFromFile(SpooledFile file) {
        call.charge.spooled = file;
        onDisk = null;
        serve(ByteString.EMPTY);
    }

    /** gRPC would return the bytes to the window once more, so it gets an empty message, which the {@link CallGate} replaces. */
    private void serve(ByteString request) {
        discard();
        if (!call.isOver()) {
            call.offer(request);
            stream.pass(Unpooled.wrappedBuffer(new byte[RequestBody.PREFIX]), true);
        }
        if (call.stage().awaitsService()) {
            // gRPC has ended the call before its gate saw it. A client that reads nothing must not keep the room of
            // others.
            call.answered();
        }
    }

    private void discard() {
        onHeap.clear();
        if (onDisk != null) {
            onDisk.discard();
            onDisk = null;
        }
    }

    /** Gives everything back, when the call's charge has ended. */
    void end() {
        discard();
        Optional.ofNullable(call.charge.spooled).ifPresent(SpooledFile::release);
        Optional.ofNullable(ticket).ifPresent(sizes.queue()::leave);
    }
}
