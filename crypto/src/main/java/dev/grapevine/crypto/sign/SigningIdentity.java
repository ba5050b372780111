package dev.grapevine.crypto.sign;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PayloadSigner;
import dev.grapevine.proto.PkiId;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.Payload;

/** An identity we hold the key of. Safe from any thread. */
public interface SigningIdentity extends PayloadSigner {
    MspId mspId();

    /** The serialised msp.SerializedIdentity: MSP ID and canonical PEM of the certificate. */
    ByteString serialized();

    PkiId pkiId();

    /** As {@link #sign}; may remember the signature, so that validation need not verify it when it comes back in a block. */
    default ByteString endorse(ByteString payload) {
        return sign(payload);
    }

    /** As {@link #endorse}, without waiting for a remote key. */
    default CompletableFuture<ByteString> endorseAsync(ByteString payload) {
        return remoteKey()
                .map(key -> key.sign(payload, false))
                .orElseGet(() -> CompletableFuture.completedFuture(endorse(payload)));
    }

    /** An envelope of the ordering service's kind, signed by this identity. */
    default Envelope envelope(Header header, ByteString data) {
        ByteString payload =
                Payload.newBuilder().setHeader(header).setData(data).build().toByteString();
        return Envelope.newBuilder()
                .setPayload(payload)
                .setSignature(sign(payload))
                .build();
    }
}
