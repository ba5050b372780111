package dev.grapevine.services.plan;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.Signatory;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.VisiblePeer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.SignaturePolicy.NOutOf;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;

/**
 * The requirements of a transaction, over peers without certificates. A peer whose address begins with "org7." belongs to organisation 7.
 *
 * @param policies the chaincode's policy, then those of collections and keys
 * @param readers the member organisations of the collection that is read
 */
public record ModelledPolicies(List<Policy> policies, List<Integer> readers) {
    private static final List<MSPPrincipal> PRINCIPALS = IntStream.range(0, 50)
            .mapToObj(number -> MSPPrincipal.newBuilder()
                    .setPrincipal(ByteString.copyFromUtf8("org" + number + "."))
                    .build())
            .toList();

    public static ModelledPolicies majorityOf(int organisations) {
        List<Integer> all = IntStream.range(0, organisations).boxed().toList();
        return new ModelledPolicies(
                List.of(SignaturePolicy.compile(
                                SignaturePolicy.outOf(organisations / 2 + 1, PRINCIPALS.subList(0, organisations)))
                        .value()),
                all);
    }

    /** Returns a policy that all organisations of any one list satisfy. */
    public static Policy anyOf(List<List<Integer>> alternatives) {
        SignaturePolicyEnvelope.Builder envelope =
                SignaturePolicyEnvelope.newBuilder().addAllIdentities(PRINCIPALS);
        NOutOf.Builder any = envelope.getRuleBuilder().getNOutOfBuilder().setN(1);
        for (List<Integer> organisations : alternatives) {
            NOutOf.Builder all = any.addRulesBuilder().getNOutOfBuilder().setN(organisations.size());
            organisations.forEach(number -> all.addRulesBuilder().setSignedBy(number));
        }
        return SignaturePolicy.compile(envelope.build()).value();
    }

    /** Draws requirements. With {@code repeats}, a policy may name an organisation twice, so that a further endorsement can spoil it. */
    public static ModelledPolicies random(int organisations, boolean repeats, Random random) {
        ModelledPolicies majority = majorityOf(organisations);
        List<Policy> policies = new ArrayList<>(random.nextBoolean() ? majority.policies() : List.of());
        for (int count = random.nextInt(1, 4); policies.size() < count; ) {
            List<Integer> named = new ArrayList<>(majority.readers());
            if (repeats) {
                named.addAll(majority.readers());
            }
            Collections.shuffle(named, random);
            SignaturePolicyEnvelope.Builder envelope =
                    SignaturePolicyEnvelope.newBuilder().addAllIdentities(PRINCIPALS);
            fill(
                    envelope.getRuleBuilder().getNOutOfBuilder(),
                    named.subList(0, 1 + random.nextInt(named.size())),
                    random);
            policies.add(SignaturePolicy.compile(envelope.build()).value());
        }
        boolean isPrivate = random.nextInt(3) == 0;
        return new ModelledPolicies(
                policies,
                majority.readers().stream()
                        .filter(number -> !isPrivate || random.nextInt(6) > 0)
                        .toList());
    }

    private static void fill(NOutOf.Builder rule, List<Integer> named, Random random) {
        for (int next = 0; next < named.size(); ) {
            int size = random.nextInt(4) == 0 ? 1 + random.nextInt(named.size() - next) : 1;
            if (size == 1) {
                rule.addRulesBuilder().setSignedBy(named.get(next));
            } else {
                fill(rule.addRulesBuilder().getNOutOfBuilder(), named.subList(next, next + size), random);
            }
            next += size;
        }
        rule.setN(1 + random.nextInt(rule.getRulesCount()));
    }

    private static Signatory signatory(String address) {
        ByteString name = ByteString.copyFromUtf8(address.substring(0, address.indexOf('.') + 1));
        return principal -> name.equals(principal.getPrincipal());
    }

    public Verdict<EndorsementPlan> plan(List<VisiblePeer> peers) {
        return new EndorsementPlanner(
                        new Requirements(
                                Map.of(),
                                List.of(readers.stream().map(PRINCIPALS::get).toList()),
                                policies),
                        peers.stream()
                                .sorted(Comparator.comparing(VisiblePeer::address))
                                .map(peer -> new Candidate(peer, signatory(peer.address())))
                                .toList())
                .planWithPolicies();
    }

    public boolean mayRead(String address) {
        return readers.stream().map(PRINCIPALS::get).anyMatch(signatory(address)::satisfies);
    }

    /** Whether validation accepts the endorsements of these peers. */
    public boolean accept(List<String> addresses) {
        List<Signatory> signatories =
                addresses.stream().distinct().map(ModelledPolicies::signatory).toList();
        return policies.stream().allMatch(policy -> policy.evaluate(signatories).isEmpty());
    }
}
