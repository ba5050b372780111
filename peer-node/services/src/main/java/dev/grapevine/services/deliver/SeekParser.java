package dev.grapevine.services.deliver;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.GoDuration;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.proto.BoundedParser;
import dev.grapevine.proto.Rejection;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.orderer.SeekInfo;

/** Reads a seek envelope and makes the checks Fabric makes, in its order. */
record SeekParser(
        Function<String, Optional<DeliverChain>> chains,
        DeliverService.Limits limits,
        ByteString clientCertificateHash) {
    record Seek(String channel, DeliverChain chain, SeekInfo info, SignedData signed) {}

    /** A seek that may not be served: the status to answer with, and why. */
    static final class RefusedSeek extends Exception {
        private static final long serialVersionUID = 1L;
        private final Status status;

        RefusedSeek(Status status, String why) {
            super(why);
            this.status = status;
        }

        Status status() {
            return status;
        }
    }

    /** @param onChannel gets the name of the channel once that is found, even if the request is then refused */
    Seek parse(Envelope envelope, Consumer<String> onChannel) throws RefusedSeek {
        try {
            Payload payload = BoundedParser.parse(envelope.getPayload(), Payload.getDefaultInstance());
            ChannelHeader header =
                    BoundedParser.parse(payload.getHeader().getChannelHeader(), ChannelHeader.getDefaultInstance());
            SignatureHeader signature =
                    BoundedParser.parse(payload.getHeader().getSignatureHeader(), SignatureHeader.getDefaultInstance());
            checkTime(header);
            checkBinding(header);
            DeliverChain chain = chains.apply(header.getChannelId())
                    .orElseThrow(() ->
                            new RefusedSeek(Status.NOT_FOUND, "channel '" + header.getChannelId() + "' is not here"));
            onChannel.accept(header.getChannelId());
            SignedData signed = new SignedData(signature.getCreator(), envelope.getPayload(), envelope.getSignature());
            SeekInfo info = BoundedParser.parse(payload.getData(), SeekInfo.getDefaultInstance());
            authorise(chain, signed);
            return new Seek(header.getChannelId(), chain, info, signed);
        } catch (InvalidProtocolBufferException e) {
            throw new RefusedSeek(Status.BAD_REQUEST, "the request does not parse: " + e.getMessage());
        } catch (StatusRuntimeException unavailable) {
            throw new RefusedSeek(Status.SERVICE_UNAVAILABLE, String.valueOf(unavailable.getMessage()));
        }
    }

    private void checkTime(ChannelHeader header) throws RefusedSeek {
        if (!header.hasTimestamp()) {
            throw new RefusedSeek(Status.BAD_REQUEST, "the channel header has no timestamp");
        }
        long seconds = header.getTimestamp().getSeconds();
        long apart = Math.abs(seconds - limits.clock().instant().getEpochSecond());
        Duration window = limits.timeWindow();
        if (apart < 0 || apart > window.toSeconds()) {
            throw new RefusedSeek(
                    Status.BAD_REQUEST,
                    "the timestamp is more than " + GoDuration.text(window) + " apart from this server's clock");
        }
    }

    private void checkBinding(ChannelHeader header) throws RefusedSeek {
        if (!limits.boundToTls()) {
            return;
        }
        if (clientCertificateHash.isEmpty()) {
            throw new RefusedSeek(Status.BAD_REQUEST, "the client presented no TLS certificate");
        }
        if (!header.getTlsCertHash().equals(clientCertificateHash)) {
            throw new RefusedSeek(
                    Status.BAD_REQUEST,
                    "the TLS certificate hash in the request does not match the client's certificate");
        }
    }

    private void authorise(DeliverChain chain, SignedData signed) throws RefusedSeek {
        Optional<Rejection> refusal = chain.authorise(signed);
        if (refusal.isPresent()) {
            throw new RefusedSeek(Status.FORBIDDEN, refusal.get().toString());
        }
        if (limits.clock().instant().isAfter(chain.expiry(signed).orElse(Instant.MIN))) {
            throw new RefusedSeek(Status.FORBIDDEN, "the client's certificate has expired or cannot be read");
        }
    }
}
