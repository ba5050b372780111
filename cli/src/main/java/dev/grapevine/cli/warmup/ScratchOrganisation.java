package dev.grapevine.cli.warmup;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.generate.MemberMaterial;
import dev.grapevine.crypto.generate.OrganisationMaterial;
import dev.grapevine.crypto.generate.OrganisationSpec;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.crypto.msp.X509SigningIdentity;
import dev.grapevine.crypto.sign.HashFamily;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.PayloadVerifier;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import org.hyperledger.fabric.protos.msp.FabricMSPConfig;

/** An organisation whose keys are made for one warm-up. */
record ScratchOrganisation(OrganisationMaterial material, Msp msp, SignatureProvider provider) {
    /** A key earns a table with 512 signatures, and each further one adds a row to it. */
    private static final int VERIFICATIONS = 700;

    static ScratchOrganisation of(OrganisationSpec spec, SignatureProvider provider) {
        OrganisationMaterial material =
                OrganisationMaterial.generate(spec, Validity.startingNow(Instant.now()), new SecureRandom());
        FabricMSPConfig config = material.mspConfig(material.customaryMspId());
        return new ScratchOrganisation(
                material, Msp.of(config, MspVersion.V3_0, provider).value(), provider);
    }

    FabricMSPConfig config() {
        return material.mspConfig(msp.id());
    }

    MemberMaterial issue(String name, NodeRole role) {
        return material.issue(name + "." + material.spec().domain(), role, List.of(ScratchNetwork.HOST));
    }

    /** Verifies one signature until its key has a table. The first such key also builds the curve's table, which the real peer shares. */
    void buildSignatureTables() {
        MemberMaterial admin = material.admin();
        ByteString message = admin.identity().pem();
        ByteString signature = identity(admin).sign(message);
        PayloadVerifier verifier =
                provider.verifier(admin.identity().certificate().getPublicKey(), HashFamily.SHA2);
        for (int i = 0; i < VERIFICATIONS; i++) {
            if (!verifier.verify(signature, message)) {
                throw new IllegalStateException("a valid signature was refused");
            }
        }
    }

    X509SigningIdentity identity(MemberMaterial member) {
        return member.identity().signingIdentity(msp, provider).value();
    }
}
