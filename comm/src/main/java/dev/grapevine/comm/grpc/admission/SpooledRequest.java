package dev.grapevine.comm.grpc.admission;

import dev.grapevine.proto.Rejection;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * One request on its way to a file of the {@link RequestSpool}. Its bytes return to the flow control window when they are written, so the heap
 * holds at most one window of them. When it is complete, gRPC gets an empty message in its place. On the connection's thread.
 */
final class SpooledRequest {
    private final RequestSpool spool;
    private final RequestSpool.Upload upload;
    private final CallStream stream;

    private List<ByteBuf> pending = new ArrayList<>();
    private long received;
    private boolean writing;
    private boolean complete;
    private boolean closed;

    SpooledRequest(RequestSpool spool, RequestSpool.Upload upload, CallStream stream) {
        this.spool = spool;
        this.upload = upload;
        this.stream = stream;
    }

    void add(ByteBuf bytes, boolean endOfStream) {
        if (closed) {
            return;
        }
        received += bytes.readableBytes();
        if (received > upload.file().size()
                || (endOfStream && received < upload.file().size())) {
            upload.call()
                    .refuse(new Rejection(
                            RequestSizes.REASON, "the request does not have the length that it announces"));
            return;
        }
        pending.add(bytes);
        complete = endOfStream;
        proceed();
    }

    /** The call's charge has ended. */
    void close() {
        closed = true;
        proceed();
    }

    private void proceed() {
        if (writing) {
            return;
        }
        if (closed) {
            pending.clear();
            spool.threads().execute(upload.file()::release);
        } else if (upload.call().isOver()) {
            pending.clear();
        } else if (!pending.isEmpty()) {
            write();
        } else if (complete && spool.complete(upload)) {
            stream.pass(Unpooled.wrappedBuffer(new byte[RequestBody.PREFIX]), true);
        }
    }

    private void write() {
        List<ByteBuf> frames = pending;
        pending = new ArrayList<>();
        int bytes = frames.stream().mapToInt(ByteBuf::readableBytes).sum();
        CompletableFuture<Void> unused = CompletableFuture.runAsync(
                        () -> spool.append(upload, frames, bytes), spool.threads())
                .whenCompleteAsync(
                        (done, failure) -> wrote(frames.size(), bytes),
                        stream.context().executor());
        writing = true;
    }

    private void wrote(int frames, int bytes) {
        writing = false;
        if (!closed) {
            upload.call().bring(-bytes - (long) frames * ArrivingCall.FRAME);
            stream.consume(bytes);
        }
        proceed();
    }
}
