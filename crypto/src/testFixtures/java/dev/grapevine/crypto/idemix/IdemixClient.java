package dev.grapevine.crypto.idemix;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.msp.IdemixMsp;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.crypto.wire.FieldCursor;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.RecordedNetwork;
import dev.grapevine.proto.RefusedException;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigPolicy;
import org.hyperledger.fabric.protos.common.ConfigValue;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.common.Policy;
import org.hyperledger.fabric.protos.msp.IdemixMSPConfig;
import org.hyperledger.fabric.protos.msp.MSPConfig;

/**
 * Signs with the pseudonym of a recorded Idemix identity. Equal messages get equal signatures.
 *
 * @param idBytes the identity that it presents, which a test may alter
 * @param secret the holder's secret key
 * @param blinding the pseudonym's random number
 */
public record IdemixClient(ByteString idBytes, BigInteger secret, BigInteger blinding) implements SigningIdentity {
    public static final String MSP = "AnonymousMSP";

    public static final int OU = 3;
    public static final int ROLE = 4;
    public static final int PROOF = 5;

    private static final Map<String, List<ByteString>> RECORDED = RecordedNetwork.bytes(
                    RecordedNetwork.path("idemix/credentials.tsv"))
            .toStringUtf8()
            .lines()
            .map(line -> line.split("\t", -1))
            .collect(Collectors.toMap(
                    columns -> columns[0],
                    columns ->
                            Stream.of(columns).skip(1).map(ByteString::fromHex).toList()));

    private static final IssuerKey ISSUER = issuer();

    /** Returns an identity of {@code credentials.tsv}, which the README beside that file lists. */
    public static IdemixClient named(String name) {
        List<ByteString> columns = recorded(name);
        return new IdemixClient(columns.get(0), Scalars.of(columns.get(1)), Scalars.of(columns.get(2)));
    }

    private static List<ByteString> recorded(String name) {
        return RECORDED.getOrDefault(name, List.of());
    }

    public static MSPConfig mspConfig() {
        return MSPConfig.newBuilder()
                .setType(IdemixMsp.TYPE)
                .setConfig(recorded("msp").get(0))
                .build();
    }

    private static IssuerKey issuer() {
        try {
            return IssuerKey.read(
                    IdemixMSPConfig.parseFrom(mspConfig().getConfig()).getIpk(), FabricRules.NEWEST);
        } catch (InvalidProtocolBufferException | RefusedException e) {
            throw new IllegalStateException("the recorded issuer key is refused", e);
        }
    }

    /** Returns the organisation's group for the application section of a configuration. */
    public static ConfigGroup organisation() {
        return ConfigGroup.newBuilder()
                .setModPolicy("Admins")
                .putValues(
                        "MSP",
                        ConfigValue.newBuilder()
                                .setValue(mspConfig().toByteString())
                                .setModPolicy("Admins")
                                .build())
                .putPolicies("Readers", policy(MSPRoleType.MEMBER))
                .putPolicies("Writers", policy(MSPRoleType.CLIENT))
                .putPolicies("Admins", policy(MSPRoleType.ADMIN))
                .build();
    }

    private static ConfigPolicy policy(MSPRoleType role) {
        return ConfigPolicy.newBuilder()
                .setModPolicy("Admins")
                .setPolicy(Policy.newBuilder()
                        .setType(Policy.PolicyType.SIGNATURE_VALUE)
                        .setValue(SignaturePolicy.outOf(1, List.of(SignaturePolicy.role(MSP, role)))
                                .toByteString()))
                .build();
    }

    /** Returns a field of the identity as it was recorded. */
    public ByteString field(int number) {
        FieldCursor fields = new FieldCursor(idBytes);
        while (fields.next()) {
            if (fields.number() == number) {
                return fields.value();
            }
        }
        return ByteString.EMPTY;
    }

    /** Returns the same signer with another value in one field of its identity. */
    public IdemixClient with(int number, ByteString value) {
        ByteString[] fields = new ByteString[PROOF];
        for (int index = 0; index < fields.length; index++) {
            fields[index] = index + 1 == number ? value : field(index + 1);
        }
        return new IdemixClient(WireMessage.of(fields), secret, blinding);
    }

    @Override
    public MspId mspId() {
        return new MspId(MSP);
    }

    @Override
    public ByteString serialized() {
        return WireMessage.of(ByteString.copyFromUtf8(MSP), idBytes);
    }

    @Override
    public PkiId pkiId() {
        return new PkiId(Sha256.of(serialized()));
    }

    @Override
    public ByteString sign(ByteString payload) {
        return sign(
                payload, Scalars.hash(Scalars.write(secret), payload), Scalars.hash(Scalars.write(blinding), payload));
    }

    /** Signs with a commitment at infinity, written as strict releases write it. That reveals the secret key. */
    public ByteString signAtInfinity(ByteString payload) {
        return sign(payload, BigInteger.ZERO, BigInteger.ZERO);
    }

    private ByteString sign(ByteString payload, BigInteger first, BigInteger second) {
        BigInteger nonce = Scalars.hash(payload);
        BigInteger challenge = Scalars.challenge(
                nonce,
                Pseudonym.LABEL,
                ISSUER.hSk.timesPlus(first, ISSUER.hRand, second).write(true),
                ISSUER.hSk.timesPlus(secret, ISSUER.hRand, blinding).write(),
                ISSUER.hash(),
                payload);
        return WireMessage.of(
                Scalars.write(challenge),
                Scalars.write(first.add(challenge.multiply(secret))),
                Scalars.write(second.add(challenge.multiply(blinding))),
                Scalars.write(nonce));
    }
}
