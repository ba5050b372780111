package dev.grapevine.crypto.msp;

import static dev.grapevine.proto.RefusedException.require;

import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.release.FabricRules.Change;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.crypto.wire.MessageType;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.common.CombinedPrincipal;
import org.hyperledger.fabric.protos.common.MSPPrincipal;

/** Takes combined principals apart, within the limits of a release. Older releases have none, so this class does not recurse. */
public final class CombinedPrincipals {
    private static final String TOO_LARGE = "principal-too-large";
    private static final MessageType COMBINED = MessageType.of(CombinedPrincipal.getDescriptor());

    private static final CombinedPrincipals UNLIMITED = new CombinedPrincipals(Integer.MAX_VALUE, Integer.MAX_VALUE);
    private static final CombinedPrincipals OF_CERTIFICATES = new CombinedPrincipals(8, 1024);
    private static final CombinedPrincipals OF_IDEMIX = new CombinedPrincipals(32, Integer.MAX_VALUE);

    private final int maxDepth;
    private final int maxParts;

    private CombinedPrincipals(int maxDepth, int maxParts) {
        this.maxDepth = maxDepth;
        this.maxParts = maxParts;
    }

    static CombinedPrincipals ofCertificates(FabricRules release) {
        return release.has(Change.BOUNDED_PRINCIPALS) ? OF_CERTIFICATES : UNLIMITED;
    }

    static CombinedPrincipals ofIdemix(FabricRules release) {
        return release.has(Change.STRICT_IDEMIX) ? OF_IDEMIX : UNLIMITED;
    }

    /** Whether a principal exceeds the tightest limits that any release has. */
    public static boolean dependsOnRelease(MSPPrincipal principal) {
        Verdict<List<MSPPrincipal>> parts = Verdict.of(() -> OF_CERTIFICATES.parts(principal, MspVersion.V1_3));
        return !parts.isAccepted() && parts.rejection().reason().equals(TOO_LARGE);
    }

    /** Returns the principals that an identity must all satisfy. None of them is combined. */
    List<MSPPrincipal> parts(MSPPrincipal whole, MspVersion version) throws RefusedException {
        if (!isCombined(whole)) {
            return List.of(whole);
        }
        Principals.demandSince13("a combined principal", version);
        List<MSPPrincipal> parts = new ArrayList<>();
        List<MSPPrincipal> level = List.of(whole);
        for (int depth = 0; !level.isEmpty(); depth++) {
            if (depth >= maxDepth) {
                throw new RefusedException(TOO_LARGE, "principals are combined more than " + maxDepth + " levels deep");
            }
            List<MSPPrincipal> below = new ArrayList<>();
            for (MSPPrincipal combined : level) {
                children(combined).forEach(child -> (isCombined(child) ? below : parts).add(child));
            }
            if (parts.size() > maxParts) {
                throw new RefusedException(TOO_LARGE, "a principal combines more than " + maxParts + " others");
            }
            level = below;
        }
        return parts;
    }

    private static boolean isCombined(MSPPrincipal principal) {
        return principal.getPrincipalClassification() == MSPPrincipal.Classification.COMBINED;
    }

    /** The children share memory with their parent. A copy at each level would cost the square of the principal's size. */
    private static List<MSPPrincipal> children(MSPPrincipal combined) throws RefusedException {
        Fields fields = Fields.read(COMBINED, combined.getPrincipal());
        if (fields == null) {
            throw new RefusedException("malformed-principal", "a combined principal cannot be parsed");
        }
        List<MSPPrincipal> children = fields.messages(
                CombinedPrincipal.PRINCIPALS_FIELD_NUMBER,
                child -> MSPPrincipal.newBuilder()
                        .setPrincipalClassificationValue(
                                (int) child.number(MSPPrincipal.PRINCIPAL_CLASSIFICATION_FIELD_NUMBER))
                        .setPrincipal(child.bytes(MSPPrincipal.PRINCIPAL_FIELD_NUMBER))
                        .build());
        require(!children.isEmpty(), "malformed-principal", "combines nothing");
        return children;
    }
}
