package dev.grapevine.crypto.msp;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.sun.management.ThreadMXBean;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.proto.RefusedException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.hyperledger.fabric.protos.common.CombinedPrincipal;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.junit.jupiter.api.Test;

class CombinedPrincipalsTest {
    private static final int LEVELS = 200;
    private static final int BYTES = 1 << 20;

    /** Every peer takes such a principal apart, because it also computes the results of the releases that have no limit. */
    @Test
    void aDeepPrincipalIsNotCopiedAtEachLevel() throws IOException, RefusedException {
        MSPPrincipal leaf = MSPPrincipal.newBuilder()
                .setPrincipalClassification(MSPPrincipal.Classification.IDENTITY)
                .setPrincipal(ByteString.copyFrom(new byte[BYTES]))
                .build();
        ByteString combined = MSPPrincipal.newBuilder()
                .setPrincipalClassification(MSPPrincipal.Classification.COMBINED)
                .build()
                .toByteString();
        ByteString nested = leaf.toByteString();
        for (int level = 0; level < LEVELS; level++) {
            nested = combined.concat(Fields.serialise(
                    MSPPrincipal.PRINCIPAL_FIELD_NUMBER,
                    Fields.serialise(CombinedPrincipal.PRINCIPALS_FIELD_NUMBER, nested)));
        }
        MSPPrincipal whole = MSPPrincipal.parseFrom(nested.toByteArray());
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

        long before = threads.getCurrentThreadAllocatedBytes();
        List<MSPPrincipal> parts =
                CombinedPrincipals.ofCertificates(FabricRules.V3_1_5).parts(whole, MspVersion.V1_3);
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;

        assertThat(parts).containsExactly(leaf);
        assertThat(allocated).isLessThan((long) LEVELS * BYTES / 10);
    }
}
