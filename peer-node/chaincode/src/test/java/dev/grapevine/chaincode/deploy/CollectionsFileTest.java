package dev.grapevine.chaincode.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CollectionsFileTest {
    @TempDir
    Path directory;

    private StaticCollectionConfig read(String settings) throws IOException {
        Path file = Files.writeString(
                directory.resolve("collections.json"),
                "\ufeff[{\"name\": \"prices\", \"policy\": \"OR('Org1MSP.member')\",\r\n" + settings + "}]\r\n");
        return new CollectionsFile(file).read().getConfig(0).getStaticCollectionConfig();
    }

    @Test
    void keysMayBeSpeltAsInGosStructs() throws IOException {
        StaticCollectionConfig collection = read("""
                "RequiredPeerCount": 1, "MaxPeerCount": 3, "BlockToLive": 18446744073709551615, "MemberOnlyRead": true,
                "MEMBERONLYWRITE": true, "EndorsementPolicy": {"SignaturePolicy": "AND('A.peer', 'B.peer')"}""");

        assertThat(collection.getRequiredPeerCount()).isEqualTo(1);
        assertThat(collection.getMaximumPeerCount()).isEqualTo(3);
        assertThat(collection.getBlockToLive()).isEqualTo(-1);
        assertThat(collection.getMemberOnlyRead()).isTrue();
        assertThat(collection.getMemberOnlyWrite()).isTrue();
        assertThat(collection.getEndorsementPolicy()).isEqualTo(PolicyText.endorsement("AND('A.peer', 'B.peer')"));
    }

    @Test
    void anOmittedKeyHasFabricsDefault() throws IOException {
        StaticCollectionConfig collection = read("\"endorsementPolicy\": {}");

        assertThat(collection.getMaximumPeerCount()).isEqualTo(1);
        assertThat(collection.hasEndorsementPolicy()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    "memberOnlyRead": "yes" | "memberOnlyRead" must be true or false, not the string "yes"
    "blockToLive": "100" | "blockToLive" must be a number
    "blockToLive": -1 | "blockToLive" must be an integer from 0 to
    "maxPeerCount": 2.5 | "maxPeerCount" must be an integer
    "endorsementPolicy": "OR('A.peer')" | "endorsementPolicy" must be an object
    "endorsementPolicy": {"signaturePolicy": "OR(A)"} | "signaturePolicy" is invalid: the policy OR(A) lacks
    "endorsementPolicy": {"signaturePolicy": "OR('A.peer')", "channelConfigPolicy": "/Channel"} | keep one
    "blocksToLive": 100 | "blocksToLive" is not a known key
    "membersOnlyRead": true | "membersOnlyRead" is not a known key
    "endorsementPolicy": {"signature": "OR('A.peer')"} | "signature" is not a known key
    "name": "" | "name" is missing or empty
    "maxPeerCount": 2, | was expecting double-quote to start field name
    """)
    void aMistakeIsRefusedWithFileAndPosition(String settings, String error) {
        assertThatThrownBy(() -> read(settings))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("collections.json, line 2, column ")
                .hasMessageContaining(error);
    }
}
