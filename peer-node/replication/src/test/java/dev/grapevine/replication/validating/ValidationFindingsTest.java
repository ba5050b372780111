package dev.grapevine.replication.validating;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.admin.ChannelAgreement;
import dev.grapevine.proto.admin.MissingCollection;
import dev.grapevine.proto.admin.OrganisationAgreement;
import dev.grapevine.proto.health.HealthFinding;
import java.util.List;
import org.junit.jupiter.api.Test;

class ValidationFindingsTest {
    private static final ChannelId LAB = new ChannelId("lab");

    @Test
    void namesPrivateDataThatHasBeenMissingForTenMinutes() {
        MissingCollection.Builder collection = MissingCollection.newBuilder()
                .setChaincode("basic")
                .setCollection("ours")
                .setSets(3);
        collection
                .getOldestBuilder()
                .setBlock(7)
                .addRepliesBuilder()
                .setPeer("a:1")
                .setReply("no data");

        assertThat(ValidationFindings.missing(
                        LAB,
                        List.of(
                                collection.setAge(599).build(),
                                collection.setAge(660).build())))
                .map(HealthFinding::text)
                .containsExactly(
                        "channel lab lacks private data of collection ours of basic: 3 missing, the oldest for 11 minutes; for block 7: a:1: no data");
    }

    @Test
    void namesAnOrganisationWithOtherResultsUnlessThisPeerHasForked() {
        ChannelAgreement.Builder agreement = ChannelAgreement.newBuilder();
        agreement.addOrganisationsBuilder().setMspId("A").setResult(OrganisationAgreement.Result.SAME_CODES);
        agreement
                .addOrganisationsBuilder()
                .setMspId("B")
                .setResult(OrganisationAgreement.Result.DIFFERENT)
                .setDescription("differs");

        assertThat(ValidationFindings.differences(LAB, agreement.build()))
                .map(HealthFinding::text)
                .containsExactly("channel lab: B differs");
        assertThat(ValidationFindings.differences(
                        LAB, agreement.setFork("B and C agree").build()))
                .isEmpty();
    }
}
