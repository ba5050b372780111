package dev.grapevine.services.gateway;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.proto.BoundedParser;
import io.grpc.Status.Code;

/** The requests that carry a signature of their own: those for what is in the ledger. */
final class SignedCall {
    private SignedCall() {}

    /**
     * Reads a request out of its signed form.
     *
     * @param what Fabric's words for it
     * @throws io.grpc.StatusRuntimeException if it is none
     */
    static <T extends Message> T parse(ByteString request, T kind, String what) {
        if (request.isEmpty()) {
            throw Refusals.of(Code.INVALID_ARGUMENT, "a " + what + " request is required");
        }
        try {
            return BoundedParser.parse(request, kind);
        } catch (InvalidProtocolBufferException e) {
            throw Refusals.of(Code.INVALID_ARGUMENT, "invalid " + what + " request: " + e.getMessage());
        }
    }

    /**
     * Finds the channel that a request is about, for a caller who may ask.
     *
     * @throws io.grpc.StatusRuntimeException if there is none, or not for this caller
     */
    static GatewayChannel authorise(
            GatewayChannel.Source channels, String channel, String resource, SignedData caller) {
        GatewayChannel found = channels.find(channel, resource)
                .orElseThrow(() -> Refusals.of(
                        Code.PERMISSION_DENIED,
                        "this peer is not in a channel '" + channel + "', or could not open it"));
        found.readers().authorise(caller).ifPresent(refusal -> {
            throw Refusals.of(
                    Code.PERMISSION_DENIED,
                    "access denied for [" + resource + "][" + channel + "]: [" + refusal.detail() + "]");
        });
        return found;
    }
}
