package dev.grapevine.data;

import dev.grapevine.crypto.policy.SignaturePolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPRole;

/**
 * The write policies of shared data. One signature satisfies a policy, and every member of a scope may write a
 * collection that has none. All members need the same rules, because replicas never converge on an entry that one
 * accepts and another refuses.
 */
public record WriteRules(Map<String, SignaturePolicy> policies) {
    /** Every member may write every collection. */
    public static final WriteRules NONE = new WriteRules(Map.of());

    private static final Pattern RULE = Pattern.compile("(\\S+)\\s+OR\\((.*)\\)");
    private static final Pattern SIGNER = Pattern.compile("\\s*'([^']+)\\.(member|admin|client|peer|orderer)'\\s*");

    public WriteRules {}

    /**
     * Reads rules such as {@code map/routes OR('Org1MSP.admin','Org2MSP.peer')}.
     *
     * @throws IllegalArgumentException if one is not of this form
     */
    public static WriteRules parse(List<String> rules) {
        Map<String, SignaturePolicy> policies = new HashMap<>();
        for (String rule : rules) {
            Matcher parts = RULE.matcher(rule.strip());
            if (!parts.matches()) {
                throw malformed(rule);
            }
            policies.put(parts.group(1), anyOf(parts.group(2), rule));
        }
        return new WriteRules(Map.copyOf(policies));
    }

    private static SignaturePolicy anyOf(String signers, String rule) {
        List<MSPPrincipal> principals = new ArrayList<>();
        for (String signer : signers.split(",", -1)) {
            Matcher parts = SIGNER.matcher(signer);
            if (!parts.matches()) {
                throw malformed(rule);
            }
            principals.add(SignaturePolicy.role(
                    parts.group(1), MSPRole.MSPRoleType.valueOf(parts.group(2).toUpperCase(Locale.ROOT))));
        }
        return SignaturePolicy.compile(SignaturePolicy.outOf(1, principals)).value();
    }

    private static IllegalArgumentException malformed(String rule) {
        return new IllegalArgumentException("'" + rule + "' is not a valid write rule; a rule looks like map/routes"
                + " OR('Org1MSP.admin','Org2MSP.peer')");
    }
}
