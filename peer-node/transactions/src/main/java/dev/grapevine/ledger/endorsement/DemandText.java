package dev.grapevine.ledger.endorsement;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.policy.Demand;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.ledger.reason.ClientText;
import java.util.List;
import java.util.Locale;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPRole;
import org.hyperledger.fabric.protos.common.OrganizationUnit;

/** Shows the signatures that a policy demands, in the notation of Fabric's {@code --signature-policy}. */
public final class DemandText {
    private static final int MAX_LENGTH = 600;

    private final StringBuilder text = new StringBuilder();

    private DemandText() {}

    /** Returns a text such as {@code AND('Org1MSP.peer', 'Org2MSP.peer')}, which is cut if it is long. */
    public static String of(Demand demand) {
        DemandText shown = new DemandText();
        shown.add(demand);
        return ClientText.shortened(shown.text.toString(), MAX_LENGTH);
    }

    private void add(Demand demand) {
        if (demand instanceof Demand.SignedBy one) {
            text.append(of(one.principal()));
        } else if (demand instanceof Demand.Missing missing) {
            text.append("<the missing policy " + ClientText.name(ByteString.copyFromUtf8(missing.path())) + ">");
        } else if (demand instanceof Demand.TooDeep) {
            text.append("<a policy that is nested too deeply to show>");
        } else if (demand instanceof Demand.OutOf gate) {
            List<Demand> parts = gate.parts();
            if (gate.needed() == 1 && parts.size() == 1) {
                add(parts.get(0));
                return;
            }
            boolean isPlain = !parts.isEmpty() && (gate.needed() == 1 || gate.needed() == parts.size());
            text.append(!isPlain ? "OutOf(" + gate.needed() : gate.needed() == 1 ? "OR(" : "AND(");
            for (int index = 0; index < parts.size() && text.length() <= MAX_LENGTH; index++) {
                text.append(index == 0 && isPlain ? "" : ", ");
                add(parts.get(index));
            }
            text.append(')');
        }
    }

    private static String of(MSPPrincipal principal) {
        String msp = SignaturePolicy.organisation(principal)
                .map(id -> ClientText.of(ByteString.copyFromUtf8(id.name())))
                .orElse("no MSP");
        try {
            return switch (principal.getPrincipalClassification()) {
                case ROLE ->
                    "'" + msp + "."
                            + MSPRole.parseFrom(principal.getPrincipal())
                                    .getRole()
                                    .name()
                                    .toLowerCase(Locale.ROOT) + "'";
                case ORGANIZATION_UNIT ->
                    "<the OU "
                            + ClientText.name(OrganizationUnit.parseFrom(principal.getPrincipal())
                                    .getOrganizationalUnitIdentifierBytes())
                            + " of " + msp + ">";
                case IDENTITY -> "<one certificate of " + msp + ">";
                case ANONYMITY -> "<a principal of anonymity>";
                case COMBINED -> "<a combined principal>";
                case UNRECOGNIZED -> "<an unknown kind of principal>";
            };
        } catch (InvalidProtocolBufferException e) {
            return "<a malformed principal>";
        }
    }
}
