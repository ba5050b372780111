package dev.grapevine.cli.update;

import static dev.grapevine.crypto.generate.ConfigEdits.all;
import static dev.grapevine.crypto.generate.ConfigEdits.in;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.crypto.policy.SignaturePolicy;
import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigValue;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.Orderers;
import org.hyperledger.fabric.protos.orderer.ConsensusType;
import org.hyperledger.fabric.protos.orderer.smartbft.Options.Rotation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Updates of a channel with BFT orderers. */
@Tag("slow")
class CheckBftUpdateTest extends CheckedChannel {
    @Test
    void demandsThatBlockValidationFollowsTheBftConsenters() throws IOException {
        List<IssuedCertificate> four = Stream.of("a", "b", "c", "d")
                .map(host -> ORDERERS.material().authority().issueIdentity(host, NodeRole.ORDERER))
                .toList();
        List<IssuedCertificate> three = four.subList(0, 3);
        commit(
                all(List.of(
                        ConfigEdits.capability("V3_0"),
                        bft(Rotation.ROTATION_OFF),
                        bftConsenters(three),
                        quorum(2, three))),
                ORDERERS.signer(ORDERERS.admin()),
                ADMIN1,
                ADMIN2);

        assertRefused("BlockValidation must demand 3 of the 4 consenters", bftConsenters(four));
        assertRefused("leader rotation", bft(Rotation.ROTATION_ON));
        assertResult("OK", unsigned(all(List.of(bftConsenters(four), quorum(3, four)))));
        List<IssuedCertificate> withStranger =
                Stream.concat(three.stream(), Stream.of(ORG1.peer())).toList();
        assertHarm("cannot sign blocks", all(List.of(bftConsenters(withStranger), quorum(3, withStranger))));
    }

    private static UnaryOperator<ConfigGroup> bft(Rotation rotation) {
        ByteString metadata = org.hyperledger.fabric.protos.orderer.smartbft.Options.newBuilder()
                .setLeaderRotation(rotation)
                .build()
                .toByteString();
        return in(
                "Orderer",
                ConfigEdits.value(
                        "ConsensusType",
                        ConsensusType.parser(),
                        old -> old.toBuilder()
                                .setType("BFT")
                                .setMetadata(metadata)
                                .build()));
    }

    private static UnaryOperator<ConfigGroup> bftConsenters(List<IssuedCertificate> members) {
        Orderers.Builder mapping = Orderers.newBuilder();
        for (IssuedCertificate member : members) {
            mapping.addConsenterMappingBuilder()
                    .setId(members.indexOf(member) + 1)
                    .setMspId(ORDERERS.mspId())
                    .setIdentity(member.pem());
        }
        ConfigValue value = ConfigValue.newBuilder()
                .setModPolicy("Admins")
                .setValue(mapping.build().toByteString())
                .build();
        return in(
                "Orderer",
                group -> group.toBuilder().putValues("Orderers", value).build());
    }

    private static UnaryOperator<ConfigGroup> quorum(int needed, List<IssuedCertificate> members) {
        List<MSPPrincipal> principals = members.stream()
                .map(member -> MSPPrincipal.newBuilder()
                        .setPrincipalClassification(MSPPrincipal.Classification.IDENTITY)
                        .setPrincipal(KnownMember.of(ORDERERS.mspId(), member.pem(), KnownMember.Source.ORDERER)
                                .identity()
                                .toByteString())
                        .build())
                .toList();
        return in("Orderer", ConfigEdits.policy("BlockValidation", SignaturePolicy.outOf(needed, principals)));
    }
}
