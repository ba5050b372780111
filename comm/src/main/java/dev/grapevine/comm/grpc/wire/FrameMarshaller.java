package dev.grapevine.comm.grpc.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.base.DirectBytes;
import dev.grapevine.base.large.LargeArrays;
import io.grpc.Drainable;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Frames as they are: nothing is serialised again on its way out, nothing parsed on Netty's threads on its way in. */
public final class FrameMarshaller implements MethodDescriptor.Marshaller<ByteString> {
    public static final FrameMarshaller INSTANCE = new FrameMarshaller();

    private static final Logger LOG = LoggerFactory.getLogger(FrameMarshaller.class);

    /** Stands for a frame for which there was no memory. Only its identity matters. */
    private static final ByteString DROPPED = ByteString.copyFromUtf8("dropped");

    private FrameMarshaller() {}

    /** Whether {@link #parse} has returned this in place of a large frame for which there was no memory. */
    @SuppressWarnings("ReferenceEquality") // a real frame may have the same bytes
    public static boolean isDropped(ByteString frame) {
        return frame == DROPPED;
    }

    @Override
    public InputStream stream(ByteString frame) {
        return new Frame(frame);
    }

    @Override
    public ByteString parse(InputStream stream) {
        try {
            ByteString frame = tryRead(stream);
            if (frame == null) {
                LOG.debug("Dropped a large gossip message for lack of memory: bytes={}", stream.available());
            }
            return frame == null ? DROPPED : frame;
        } catch (IOException e) {
            throw Status.INTERNAL
                    .withDescription("cannot read a frame")
                    .withCause(e)
                    .asRuntimeException();
        } catch (OutOfMemoryError e) {
            throw Buffers.reported(e);
        }
    }

    /** Reads a message of gRPC, in one piece where the length is known: a block of 100 MB is not to be held twice. */
    public static ByteString read(InputStream stream) throws IOException {
        if (!(stream instanceof KnownLength)) {
            return UnsafeByteOperations.unsafeWrap(stream.readAllBytes());
        }
        try {
            return fill(stream, new byte[stream.available()]);
        } catch (OutOfMemoryError e) {
            // gRPC would only log it.
            throw Buffers.reported(e);
        }
    }

    /** Reads a message within the budget of {@link LargeArrays}. Returns null, and reads nothing, if that has no room. */
    public static @Nullable ByteString tryRead(InputStream stream) throws IOException {
        if (!(stream instanceof KnownLength)) {
            return read(stream);
        }
        byte[] bytes = LargeArrays.ofProcess().tryAllocate(stream.available());
        return bytes == null ? null : fill(stream, bytes);
    }

    private static ByteString fill(InputStream stream, byte[] bytes) throws IOException {
        int read = stream.readNBytes(bytes, 0, bytes.length);
        if (read != bytes.length) {
            throw new EOFException("the frame ends after " + read + " of " + bytes.length + " bytes");
        }
        return UnsafeByteOperations.unsafeWrap(bytes);
    }

    /** Tells gRPC its length, which otherwise would copy it to find out. */
    private static final class Frame extends InputStream implements KnownLength, Drainable {
        private final ByteString bytes;
        private final InputStream input;

        Frame(ByteString bytes) {
            this.bytes = bytes;
            this.input = bytes.newInput();
        }

        /** Writes the remaining bytes piece by piece, without copying them. */
        @Override
        public int drainTo(OutputStream target) throws IOException {
            ByteString left = bytes.substring(bytes.size() - input.available());
            DirectBytes.write(left, target);
            input.skipNBytes(left.size());
            return left.size();
        }

        @Override
        public int available() throws IOException {
            return input.available();
        }

        @Override
        public int read() throws IOException {
            return input.read();
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            return input.read(target, offset, length);
        }
    }
}
