package dev.grapevine.ledger.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.msp.IdemixMsp;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigValue;
import org.hyperledger.fabric.protos.msp.MSPConfig;
import org.hyperledger.fabric.protos.orderer.ConsensusType;
import org.junit.jupiter.api.Test;

/** A new field in Fabric's messages fails this test, until it has a rule or a reason for having none. */
class CoverageTest {
    /** The values that Fabric's package channelconfig accepts outside a system channel. */
    private static final List<String> VALUES = List.of(
            "HashingAlgorithm",
            "BlockDataHashingStructure",
            "OrdererAddresses",
            "Orderers",
            "Consortium",
            "Capabilities",
            "Orderer/ConsensusType",
            "Orderer/BatchSize",
            "Orderer/BatchTimeout",
            "Orderer/KafkaBrokers",
            "Orderer/ChannelRestrictions",
            "Orderer/Orderers",
            "Orderer/Capabilities",
            "Orderer/ORG/MSP",
            "Orderer/ORG/Endpoints",
            "Application/ACLs",
            "Application/Capabilities",
            "Application/ORG/MSP",
            "Application/ORG/AnchorPeers");

    /** These values hold different messages as bytes. */
    private static final Map<String, List<ByteString>> VARIANTS = Map.of(
            "ConsensusType",
                    Stream.of("etcdraft", "BFT", "solo")
                            .map(type -> ConsensusType.newBuilder()
                                    .setType(type)
                                    .build()
                                    .toByteString())
                            .toList(),
            "MSP",
                    List.of(
                            ByteString.EMPTY,
                            MSPConfig.newBuilder()
                                    .setType(IdemixMsp.TYPE)
                                    .build()
                                    .toByteString()));

    @Test
    void everyFieldOfEveryValueHasARuleOrAReason() {
        Set<String> fields = new TreeSet<>();
        for (String place : VALUES) {
            String name = place.substring(place.lastIndexOf('/') + 1);
            for (ByteString content : VARIANTS.getOrDefault(name, List.of(ByteString.EMPTY))) {
                ValueFields.of(name, content).keySet().forEach(field -> fields.add(place + "." + field));
            }
        }

        assertThat(Stream.concat(Coverage.VOUCHED.stream(), Coverage.REASONS.keySet().stream()))
                .containsExactlyInAnyOrderElementsOf(fields);
    }

    @Test
    void doubtsAValueOrAFieldThatFabricDoesNotDefine() {
        Outlook outlook = new Outlook();
        ConfigValue furtherField =
                ConfigValue.newBuilder().setValue(ByteString.fromHex("7801")).build();
        ConfigGroup after = ConfigGroup.newBuilder()
                .putValues("Consortium", furtherField)
                .putValues("Novelty", furtherField)
                .build();

        Coverage.check(ConfigTree.of(ConfigGroup.getDefaultInstance()), ConfigTree.of(after), outlook);

        assertThat(outlook.doubts()).hasSize(2).allMatch(doubt -> doubt.contains("no rule knows this field"));
    }
}
