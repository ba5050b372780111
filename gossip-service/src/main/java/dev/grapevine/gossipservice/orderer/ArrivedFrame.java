package dev.grapevine.gossipservice.orderer;

import com.google.protobuf.ByteString;
import dev.grapevine.base.large.LargeArrays;
import dev.grapevine.comm.grpc.wire.FrameMarshaller;
import io.grpc.Detachable;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/** A response of an orderer. A large one stays in the transport's buffers until {@link LargeArrays} has room for it. */
interface ArrivedFrame {
    MethodDescriptor.Marshaller<ArrivedFrame> MARSHALLER = new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(ArrivedFrame frame) {
            throw new UnsupportedOperationException("a peer only receives the responses of orderers");
        }

        @Override
        public ArrivedFrame parse(InputStream stream) {
            try {
                if (stream.available() >= LargeArrays.LARGE && stream instanceof Detachable buffers) {
                    return new Buffered(buffers.detach());
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            ByteString bytes = FrameMarshaller.INSTANCE.parse(stream);
            return () -> bytes;
        }
    };

    /** Returns the bytes, or null if there is no memory for them now. */
    @Nullable
    ByteString tryRead() throws IOException;

    /** Releases the transport's buffers. */
    default void close() {}

    /** A frame that is still outside the heap. */
    record Buffered(InputStream buffers) implements ArrivedFrame {
        @Override
        public @Nullable ByteString tryRead() throws IOException {
            return FrameMarshaller.tryRead(buffers);
        }

        @Override
        public void close() {
            try {
                buffers.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
