package dev.grapevine.crypto.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.generate.OrganisationMaterial;
import dev.grapevine.crypto.generate.OrganisationSpec;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Verdict;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.hyperledger.fabric.protos.msp.FabricMSPConfig;
import org.hyperledger.fabric.protos.msp.MSPConfig;
import org.junit.jupiter.api.Test;

class SharedMspTest {
    private final SignatureProvider provider = SignatureProvider.bouncyCastle().withOwnCaches();
    private final FabricMSPConfig definition = validFrom("2026-01-01T00:00:00Z");
    private final List<Msps> configurations = new ArrayList<>();

    @Test
    void equalDefinitionsShareAnMspWhileAConfigurationHasIt() {
        WeakReference<Msp> first = new WeakReference<>(setUp(definition));
        System.gc();
        assertThat(setUp(definition) == first.get()).isTrue();

        configurations.clear();
        System.gc();
        assertThat(first.get()).isNull();
    }

    @Test
    void anotherDefinitionOrVersionOrProviderHasItsOwnMsp() {
        assertThat(List.of(
                        setUp(definition),
                        setUp(definition.toBuilder().clearTlsRootCerts().build()),
                        setUp(definition, MspVersion.V1_4_3, provider),
                        setUp(definition, MspVersion.V3_0, provider.withOwnCaches())))
                .doesNotHaveDuplicates();
    }

    @Test
    void aCaThatIsJudgedAtThePresentTimeIsJudgedForEachConfiguration() {
        // The generator cannot write the year 0, and nobody checks the signature of a TLS root.
        String pem = validFrom("2050-12-31T23:59:59Z").getTlsRootCerts(0).toStringUtf8();
        String body = pem.replaceAll("-----.*-----", "").strip();
        String der = new String(Base64.getMimeDecoder().decode(body), StandardCharsets.ISO_8859_1);
        byte[] backdated = der.replace("20501231", "00001231").getBytes(StandardCharsets.ISO_8859_1);
        ByteString root =
                ByteString.copyFromUtf8(pem.replace(body, Base64.getEncoder().encodeToString(backdated)));
        FabricMSPConfig timed = definition.toBuilder().setTlsRootCerts(0, root).build();

        assertThat(setUp(timed)).isNotSameAs(setUp(timed));
    }

    private static FabricMSPConfig validFrom(String time) {
        Validity validity = new Validity(Instant.parse(time), Instant.parse("9999-01-01T00:00:00Z"));
        return OrganisationMaterial.generate(OrganisationSpec.peers("Org1", "org1.test", 1), validity, new Random(7))
                .mspConfig(new MspId("Org1MSP"));
    }

    private Msp setUp(FabricMSPConfig config) {
        return setUp(config, MspVersion.V3_0, provider);
    }

    private Msp setUp(FabricMSPConfig config, MspVersion version, SignatureProvider signatures) {
        Msps msps = new Msps(version, signatures, FabricRules.NEWEST);
        configurations.add(msps);
        MSPConfig wrapped =
                MSPConfig.newBuilder().setConfig(config.toByteString()).build();
        return msps.msp(Verdict.of(() -> msps.setUp("Org1", wrapped)).value()).orElseThrow();
    }
}
