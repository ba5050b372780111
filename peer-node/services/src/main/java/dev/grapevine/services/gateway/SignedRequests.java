package dev.grapevine.services.gateway;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.proto.BoundedParser;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import io.grpc.Status.Code;

/** The requests that carry a signature of their own: for commit statuses and chaincode events. */
final class SignedRequests {
    private SignedRequests() {}

    /**
     * Reads a request out of its signed form.
     *
     * @param what Fabric's words for the kind of request
     * @throws io.grpc.StatusRuntimeException if the request is malformed
     */
    static <T extends Message> T parse(ByteString request, T kind, String what) {
        if (request.isEmpty()) {
            throw GatewayErrors.of(Code.INVALID_ARGUMENT, "a " + what + " request is required");
        }
        try {
            return BoundedParser.parse(request, kind);
        } catch (InvalidProtocolBufferException e) {
            throw GatewayErrors.of(Code.INVALID_ARGUMENT, "invalid " + what + " request: " + e.getMessage());
        }
    }

    /**
     * Finds the channel that a request is about, for a caller who may ask.
     *
     * @throws io.grpc.StatusRuntimeException if this peer is not in the channel, or the caller may not use the resource
     */
    static ServedChannel authorise(ServedChannels channels, String channel, String resource, SignedData caller) {
        ServedChannel found = channels.find(channel)
                .orElseThrow(() -> GatewayErrors.of(
                        Code.PERMISSION_DENIED,
                        "this peer is not in a channel '" + channel + "', or could not open it"));
        found.authorise(resource, caller).ifPresent(refusal -> {
            throw GatewayErrors.of(
                    Code.PERMISSION_DENIED,
                    refusal.detail() + "; access denied for " + resource + " in channel " + channel);
        });
        return found;
    }
}
