package dev.grapevine.comm.grpc.wire;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;

/** The two methods of Fabric's service {@code gossip.Gossip}. */
public final class GossipMethods {
    public static final String SERVICE = "gossip.Gossip";

    public static final MethodDescriptor<ByteString, ByteString> STREAM =
            method("GossipStream", MethodDescriptor.MethodType.BIDI_STREAMING);

    public static final MethodDescriptor<ByteString, ByteString> PING =
            method("Ping", MethodDescriptor.MethodType.UNARY);

    private GossipMethods() {}

    private static MethodDescriptor<ByteString, ByteString> method(String name, MethodDescriptor.MethodType type) {
        return MethodDescriptor.<ByteString, ByteString>newBuilder(FrameMarshaller.INSTANCE, FrameMarshaller.INSTANCE)
                .setType(type)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, name))
                .build();
    }
}
