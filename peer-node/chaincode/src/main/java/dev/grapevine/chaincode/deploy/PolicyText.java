package dev.grapevine.chaincode.deploy;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.common.SignaturePolicy;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;

/**
 * Reads policies as Fabric's commands take them: {@code AND('Org1MSP.peer', OR('Org2MSP.peer', 'Org3MSP.peer'))}. Organisations agree on a
 * definition only if its bytes are equal, so principals are numbered as Fabric numbers them: those of inner gates first, and none is shared.
 */
public final class PolicyText {
    private static final Pattern GATE = Pattern.compile("\\s*(?i:(and|or)\\s*\\(|outof\\s*\\(\\s*(\\d{1,4})\\s*,)");
    private static final Pattern PRINCIPAL =
            Pattern.compile("\\s*(['\"])([A-Za-z0-9.-]+)\\.(admin|member|client|peer|orderer)\\1");
    private static final Pattern COMMA = Pattern.compile("\\s*,");
    private static final Pattern END = Pattern.compile("\\s*\\)\\s*");
    private static final int MAX_DEPTH = 50;

    private final String text;
    private final SignaturePolicyEnvelope.Builder envelope = SignaturePolicyEnvelope.newBuilder();
    private int at;

    private PolicyText(String text) {
        this.text = text;
    }

    /** An endorsement policy: a signature policy, or the path of a policy of the channel. */
    public static ApplicationPolicy endorsement(String text) {
        return text.startsWith("/")
                ? ApplicationPolicy.newBuilder()
                        .setChannelConfigPolicyReference(text)
                        .build()
                : ApplicationPolicy.newBuilder()
                        .setSignaturePolicy(signatures(text))
                        .build();
    }

    /** @throws IllegalArgumentException if the text is no policy, saying where */
    static SignaturePolicyEnvelope signatures(String text) {
        PolicyText parser = new PolicyText(text);
        SignaturePolicy rule = parser.gate(0);
        if (parser.at < text.length()) {
            throw parser.expected("the end");
        }
        return parser.envelope.setRule(rule).build();
    }

    private SignaturePolicy gate(int depth) {
        MatchResult gate = take(GATE)
                .filter(found -> depth < MAX_DEPTH)
                .orElseThrow(() -> expected(
                        depth == 0 ? "AND(, OR( or OutOf(N," : "a principal such as 'Org1MSP.peer', or a gate"));
        List<Supplier<SignaturePolicy>> parts = new ArrayList<>();
        do {
            Optional<MatchResult> principal = take(PRINCIPAL);
            if (principal.isPresent()) {
                parts.add(() -> signedBy(principal.get()));
            } else {
                SignaturePolicy inner = gate(depth + 1);
                parts.add(() -> inner);
            }
        } while (take(COMMA).isPresent());
        if (take(END).isEmpty()) {
            throw expected("a comma or a closing bracket");
        }
        int needed = gate.group(1) == null
                ? Integer.parseInt(gate.group(2))
                : gate.group(1).equalsIgnoreCase("or") ? 1 : parts.size();
        if (needed > parts.size()) {
            throw new IllegalArgumentException("the policy " + text + " demands " + needed + " out of " + parts.size());
        }
        return SignaturePolicy.newBuilder()
                .setNOutOf(SignaturePolicy.NOutOf.newBuilder()
                        .setN(needed)
                        .addAllRules(parts.stream().map(Supplier::get).toList()))
                .build();
    }

    private SignaturePolicy signedBy(MatchResult principal) {
        envelope.addIdentities(dev.grapevine.crypto.policy.SignaturePolicy.role(
                principal.group(2), MSPRoleType.valueOf(principal.group(3).toUpperCase(Locale.ROOT))));
        return SignaturePolicy.newBuilder()
                .setSignedBy(envelope.getIdentitiesCount() - 1)
                .build();
    }

    private Optional<MatchResult> take(Pattern pattern) {
        Matcher next = pattern.matcher(text).region(at, text.length());
        if (!next.lookingAt()) {
            return Optional.empty();
        }
        at = next.end();
        return Optional.of(next.toMatchResult());
    }

    private IllegalArgumentException expected(String what) {
        return new IllegalArgumentException("the policy " + text + " lacks " + what + " at character " + (at + 1)
                + "; a policy is like \"AND('Org1MSP.peer', 'Org2MSP.peer')\"");
    }
}
