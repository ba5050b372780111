package dev.grapevine.services.plan;

import static dev.grapevine.base.Inputs.forAll;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.Signatory;
import dev.grapevine.crypto.policy.SignaturePolicy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.SignaturePolicy.NOutOf;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Policies over modelled principals: "a" asks for a peer that has an "a" in its name. */
class CombinationsTest {
    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyz";

    /** A peer that is whatever its name says. */
    private record Peer(String name) implements Signatory {
        @Override
        public boolean satisfies(MSPPrincipal principal) {
            return name.contains(principal.getPrincipal().toStringUtf8());
        }
    }

    private static org.hyperledger.fabric.protos.common.SignaturePolicy by(char principal) {
        return org.hyperledger.fabric.protos.common.SignaturePolicy.newBuilder()
                .setSignedBy(LETTERS.indexOf(principal))
                .build();
    }

    private static org.hyperledger.fabric.protos.common.SignaturePolicy outOf(
            int needed, List<org.hyperledger.fabric.protos.common.SignaturePolicy> rules) {
        return org.hyperledger.fabric.protos.common.SignaturePolicy.newBuilder()
                .setNOutOf(NOutOf.newBuilder().setN(needed).addAllRules(rules))
                .build();
    }

    private static org.hyperledger.fabric.protos.common.SignaturePolicy outOf(int needed, String principals) {
        return outOf(
                needed,
                principals.chars().mapToObj(principal -> by((char) principal)).toList());
    }

    private static SignaturePolicy policy(org.hyperledger.fabric.protos.common.SignaturePolicy rule) {
        SignaturePolicyEnvelope.Builder envelope =
                SignaturePolicyEnvelope.newBuilder().setRule(rule);
        LETTERS.chars()
                .forEach(letter -> envelope.addIdentities(
                        MSPPrincipal.newBuilder().setPrincipal(ByteString.copyFromUtf8(Character.toString(letter)))));
        return SignaturePolicy.compile(envelope.build()).value();
    }

    private static List<Peer> peers(String... names) {
        return Stream.of(names).map(Peer::new).toList();
    }

    /** Combinations by the names of the peers that can be taken: "a1|a2 b1" is one of the first two, and the third. */
    private static Set<String> layouts(List<Peer> peers, SignaturePolicy... policies) {
        Groups groups = new Groups(peers, new SearchBudget());
        return new Combinations(groups, new SearchBudget())
                .of(List.of(policies)).stream()
                        .map(layout -> IntStream.range(0, layout.size())
                                .mapToObj(place -> Arrays.stream(groups.members(layout.group(place)))
                                        .mapToObj(member -> peers.get(member).name())
                                        .sorted()
                                        .collect(Collectors.joining("|")))
                                .sorted()
                                .collect(Collectors.joining(" ")))
                        .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void aPolicyGivesEachOfItsSmallestCombinations() {
        assertThat(layouts(peers("a1", "a2", "b1", "c1"), policy(outOf(2, "abc"))))
                .containsExactly("a1|a2 b1", "a1|a2 c1", "b1 c1");
        assertThat(layouts(peers("a1", "b1"), policy(outOf(1, List.of(outOf(2, "ab"), by('a'))))))
                .containsExactly("a1");
    }

    @Test
    void whoIsNotThereIsNotAsked() {
        assertThat(layouts(peers("a1", "b1"), policy(outOf(2, "abc")))).containsExactly("a1 b1");
        assertThat(layouts(peers("a1"), policy(outOf(2, "abc")))).isEmpty();
        assertThat(layouts(peers("a1"), policy(outOf(2, "aa")))).isEmpty();
        assertThat(layouts(peers("a1", "a2"), policy(outOf(2, "aa")))).containsExactly("a1|a2 a1|a2");
    }

    @Test
    void oneEndorsementCountsForSeveralPolicies() {
        List<Peer> peers = peers("ax", "ay", "b1", "c1");

        assertThat(layouts(peers, policy(outOf(1, "ab")), policy(outOf(1, "ac"))))
                .containsExactly("ax|ay", "b1 c1");
        assertThat(layouts(peers, policy(by('a')), policy(by('x')))).containsExactly("ax");
        assertThat(layouts(peers, policy(outOf(2, "ab")), policy(outOf(2, "xy"))))
                .containsExactly("ax ay b1");
    }

    @Test
    void noPeerIsAskedTwiceInDifferentRoles() {
        assertThat(layouts(peers("ab"), policy(outOf(2, "ab")))).isEmpty();
        assertThat(layouts(peers("ab", "a"), policy(outOf(2, "ab")))).containsExactly("ab a|ab");
    }

    @Test
    void combinationsThatAValidatingPeerWouldRefuseAreLeftOut() {
        SignaturePolicy twice = policy(outOf(2, List.of(outOf(1, "ab"), by('a'))));

        assertThat(layouts(peers("a1", "a2", "b1"), twice)).containsExactly("a1|a2 a1|a2");
        assertThat(layouts(peers("a1", "b1"), twice)).isEmpty();
    }

    @Test
    void aPolicyWithTooManyCombinationsGivesSomeOfEveryOrganisation() {
        List<Peer> everybody = LETTERS.chars()
                .mapToObj(letter -> new Peer(Character.toString(letter)))
                .toList();

        Set<String> some = layouts(everybody, policy(outOf(13, LETTERS)));

        assertThat(some).hasSizeGreaterThan(Combinations.LIMIT / 2).hasSizeLessThanOrEqualTo(Combinations.LIMIT);
        assertThat(everybody).allSatisfy(peer -> assertThat(some).anyMatch(layout -> layout.contains(peer.name())));
        assertThat(layouts(
                        everybody, policy(outOf(13, LETTERS)), policy(outOf(1, List.of(by('z'), outOf(7, LETTERS))))))
                .isNotEmpty();
    }

    @Test
    void theSamePrincipalOverAndOverIsNoManifoldOfCombinations() {
        List<Peer> many =
                IntStream.range(0, 40).mapToObj(i -> new Peer("a" + i)).toList();

        assertThat(layouts(many, policy(outOf(20, "a".repeat(40))))).hasSize(1);
    }

    @Test
    @Tag("full")
    void aPolicyMadeToExplodeIsRefused() {
        List<Peer> everybody = LETTERS.chars()
                .mapToObj(letter -> new Peer(Character.toString(letter)))
                .toList();
        SignaturePolicy[] different = IntStream.range(0, 400)
                .mapToObj(i -> policy(outOf(
                        5 + i % 7,
                        List.of(
                                outOf(6, LETTERS),
                                outOf(9, LETTERS.substring(i % 9)),
                                outOf(1 + i, LETTERS),
                                by('a'),
                                by('b'),
                                by('c'),
                                by('d'),
                                by('e'),
                                by('f'),
                                by('g'),
                                by('h')))))
                .toArray(SignaturePolicy[]::new);

        assertThatThrownBy(() -> layouts(everybody, different)).isInstanceOf(SearchBudget.ExceededException.class);
    }

    /** A policy with each principal once: then Fabric's way to evaluate it is that of logic. */
    private static org.hyperledger.fabric.protos.common.SignaturePolicy randomRule(String principals, Random random) {
        if (principals.length() == 1) {
            return by(principals.charAt(0));
        }
        List<org.hyperledger.fabric.protos.common.SignaturePolicy> rules = new ArrayList<>();
        for (int start = 0; start < principals.length(); ) {
            int end = start + 1 + random.nextInt(principals.length() - start);
            boolean whole = end - start == principals.length();
            rules.add(randomRule(principals.substring(start, whole ? end - 1 : end), random));
            start = whole ? end - 1 : end;
        }
        return outOf(1 + random.nextInt(rules.size()), rules);
    }

    @Test
    void theCombinationsAreExactlyTheSmallestThatSatisfyAllPolicies() {
        forAll(300, inputs -> {
            int principals = inputs.integer(1, 7);
            int policies = inputs.integer(1, 3);
            long seed = inputs.longValue();
            Random random = new Random(seed);
            SignaturePolicy[] all = Stream.generate(() -> policy(randomRule(LETTERS.substring(0, principals), random)))
                    .limit(policies)
                    .toArray(SignaturePolicy[]::new);
            List<Peer> peers = IntStream.range(0, principals)
                    .mapToObj(i -> new Peer(LETTERS.substring(i, i + 1)))
                    .toList();
            IntPredicate holds = subset -> Stream.of(all)
                    .allMatch(policy -> policy.evaluate(some(peers, subset)).isEmpty());

            assertThat(layouts(peers, all))
                    .isEqualTo(IntStream.range(1, 1 << principals)
                            .filter(holds)
                            .filter(subset -> IntStream.range(0, principals)
                                    .filter(peer -> (subset & 1 << peer) != 0)
                                    .noneMatch(peer -> holds.test(subset & ~(1 << peer))))
                            .mapToObj(subset ->
                                    some(peers, subset).stream().map(Peer::name).collect(Collectors.joining(" ")))
                            .collect(Collectors.toCollection(TreeSet::new)));
        });
    }

    private static List<Peer> some(List<Peer> peers, int subset) {
        return IntStream.range(0, peers.size())
                .filter(peer -> (subset & 1 << peer) != 0)
                .mapToObj(peers::get)
                .toList();
    }

    /** Peers of three organisations, and policies in which these come again and again. */
    @Test
    void whomeverAClientTakesSatisfiesAllPolicies() {
        forAll(300, inputs -> {
            List<Integer> organisations = inputs.list(0, 9, () -> inputs.integer(0, 2));
            long seed = inputs.longValue();
            List<Peer> peers = organisations.stream()
                    .map(organisation -> new Peer(LETTERS.substring(organisation, organisation + 1)))
                    .toList();
            Random random = new Random(seed);
            List<SignaturePolicy> policies = Stream.generate(() -> policy(repeating(random, 2)))
                    .limit(1 + random.nextInt(3))
                    .toList();
            Groups groups = new Groups(peers, new SearchBudget());

            List<Layout> layouts = new Combinations(groups, new SearchBudget()).of(policies);

            for (Layout layout : layouts) {
                List<Peer> taken = take(layout, groups, peers, random);
                assertThat(policies)
                        .allSatisfy(policy -> assertThat(policy.evaluate(taken)).isEmpty());
                assertThat(layouts)
                        .filteredOn(other -> layout.implies(other, groups))
                        .containsExactly(layout);
            }
        });
    }

    private static org.hyperledger.fabric.protos.common.SignaturePolicy repeating(Random random, int depth) {
        if (depth == 0 || random.nextInt(3) == 0) {
            return by(LETTERS.charAt(random.nextInt(3)));
        }
        int rules = 1 + random.nextInt(4);
        return outOf(
                1 + random.nextInt(rules),
                Stream.generate(() -> repeating(random, depth - 1)).limit(rules).toList());
    }

    /** As a client does: so many of each group, in any order. */
    private static List<Peer> take(Layout layout, Groups groups, List<Peer> peers, Random random) {
        List<Peer> taken = new ArrayList<>();
        layout.quantities().forEach((group, quantity) -> {
            List<Integer> members =
                    new ArrayList<>(Arrays.stream(groups.members(group)).boxed().toList());
            Collections.shuffle(members, random);
            members.subList(0, quantity).forEach(member -> taken.add(peers.get(member)));
        });
        Collections.shuffle(taken, random);
        return taken;
    }

    @Test
    void theOrderOfPeersMakesNoDifference() {
        forAll(100, inputs -> {
            List<Integer> organisations = inputs.list(0, 9, () -> inputs.integer(0, 2));
            long seed = inputs.longValue();
            Map<Integer, Integer> numbers = new TreeMap<>();
            List<Peer> peers = new ArrayList<>(organisations.stream()
                    .map(organisation ->
                            new Peer(LETTERS.charAt(organisation) + "" + numbers.merge(organisation, 1, Integer::sum)))
                    .toList());
            SignaturePolicy policy = policy(repeating(new Random(seed), 3));
            Set<String> before = layouts(peers, policy);

            Collections.shuffle(peers, new Random(seed));

            assertThat(layouts(peers, policy)).isEqualTo(before);
        });
    }
}
