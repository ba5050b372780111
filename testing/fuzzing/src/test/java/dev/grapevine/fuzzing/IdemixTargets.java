package dev.grapevine.fuzzing;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.idemix.IdemixClient;
import dev.grapevine.crypto.msp.IdemixIdentity;
import dev.grapevine.crypto.msp.IdemixMsp;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.Verdict;
import java.util.List;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.MSPPrincipal;

/** The parts of Idemix that clients and channel configurations supply. */
final class IdemixTargets {
    private IdemixTargets() {}

    private static Verdict<IdemixMsp> msp(ByteString config) {
        return IdemixMsp.of(config, MspVersion.V1_4_3, SignatureProvider.bouncyCastle(), FabricRules.NEWEST);
    }

    static Target configuration() {
        return new Target(
                List.of(IdemixClient.mspConfig().getConfig()),
                input -> msp(input)
                        .accepted()
                        .ifPresent(
                                msp -> examine(msp, IdemixClient.named("member").idBytes())));
    }

    static Target identity() {
        IdemixMsp msp = msp(IdemixClient.mspConfig().getConfig()).value();
        return new Target(
                Stream.of("member", "admin", "auditor")
                        .map(name -> IdemixClient.named(name).idBytes())
                        .toList(),
                input -> examine(msp, input));
    }

    private static void examine(IdemixMsp msp, ByteString bytes) {
        var unused = msp.deserialize(bytes)
                .map(identity -> List.of(identity.validate(), identity.identifier(), identity.canonical()));
    }

    /** A valid identity meets the input as its signature, and as a principal of each kind. */
    static Target signatureAndPrincipal() {
        IdemixClient client = IdemixClient.named("member");
        IdemixIdentity identity = msp(IdemixClient.mspConfig().getConfig())
                .value()
                .deserialize(client.idBytes())
                .value();
        return new Target(
                List.of(
                        client.sign(ByteString.EMPTY),
                        client.serialized(),
                        client.field(IdemixClient.OU),
                        client.field(IdemixClient.ROLE)),
                input -> {
                    var unused = identity.verify(input, ByteString.EMPTY);
                    for (int kind = 0; kind <= MSPPrincipal.Classification.COMBINED_VALUE; kind++) {
                        var unusedResult = identity.satisfies(MSPPrincipal.newBuilder()
                                .setPrincipalClassificationValue(kind)
                                .setPrincipal(input)
                                .build());
                    }
                });
    }
}
