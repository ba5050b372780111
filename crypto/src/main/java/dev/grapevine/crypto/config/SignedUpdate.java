package dev.grapevine.crypto.config;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.wire.GoProtobuf;
import dev.grapevine.proto.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.ConfigSignature;
import org.hyperledger.fabric.protos.common.ConfigUpdate;
import org.hyperledger.fabric.protos.common.ConfigUpdateEnvelope;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.common.SignatureHeader;

/** A configuration update with the signatures that it has collected. They are not verified yet. */
public record SignedUpdate(ConfigUpdate update, List<SignedData> signatures) {

    /** Reads an envelope of type CONFIG_UPDATE. */
    public static Verdict<SignedUpdate> read(Envelope configUpdate) {
        try {
            Payload payload = GoProtobuf.parse(Payload.getDefaultInstance(), configUpdate.getPayload());
            int type = GoProtobuf.parse(
                            ChannelHeader.getDefaultInstance(),
                            payload.getHeader().getChannelHeader())
                    .getType();
            if (!payload.hasHeader() || type != HeaderType.CONFIG_UPDATE_VALUE) {
                return Verdict.rejected("no-config-update", "the update is an envelope of type " + type);
            }
            return readContent(payload.getData());
        } catch (InvalidProtocolBufferException e) {
            return malformed(e);
        }
    }

    /** Reads a serialised common.ConfigUpdateEnvelope. */
    public static Verdict<SignedUpdate> readContent(ByteString bytes) {
        try {
            ConfigUpdateEnvelope signed = GoProtobuf.parse(ConfigUpdateEnvelope.getDefaultInstance(), bytes);
            return Verdict.accepted(new SignedUpdate(
                    GoProtobuf.parseComparable(ConfigUpdate.getDefaultInstance(), signed.getConfigUpdate()),
                    signatures(signed)));
        } catch (InvalidProtocolBufferException e) {
            return malformed(e);
        }
    }

    private static Verdict<SignedUpdate> malformed(InvalidProtocolBufferException e) {
        return Verdict.rejected("malformed-config-update", String.valueOf(e.getMessage()));
    }

    private static List<SignedData> signatures(ConfigUpdateEnvelope signed) throws InvalidProtocolBufferException {
        List<SignedData> signatures = new ArrayList<>();
        for (ConfigSignature signature : signed.getSignaturesList()) {
            signatures.add(new SignedData(
                    GoProtobuf.parse(SignatureHeader.getDefaultInstance(), signature.getSignatureHeader())
                            .getCreator(),
                    signature.getSignatureHeader().concat(signed.getConfigUpdate()),
                    signature.getSignature()));
        }
        return List.copyOf(signatures);
    }
}
