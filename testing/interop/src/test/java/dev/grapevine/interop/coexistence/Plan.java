package dev.grapevine.interop.coexistence;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The choices of a seed.
 *
 * @param stateTransfer whether Org1's Go peers fetch missing blocks from other peers
 * @param smallestId whether the member has the smallest PKI-ID, which wins elections
 * @param leavesByKill whether the member is removed with SIGKILL instead of SIGTERM
 */
record Plan(
        long seed,
        boolean fabric3,
        boolean bft,
        Roles roles,
        boolean stateTransfer,
        MemberKind member,
        boolean smallestId,
        List<Step> steps,
        boolean leavesByKill) {
    private static final List<MemberKind> KINDS =
            List.of(MemberKind.NODE_INIT, MemberKind.CHART, MemberKind.IMAGE, MemberKind.LIBRARY);
    private static final List<Roles> ROLES = List.of(Roles.values());

    /** A fault, and the least time that it lasts. */
    record Step(Fault fault, Duration length) {
        @Override
        public String toString() {
            return fault + ":" + length.toSeconds() + "s";
        }
    }

    /**
     * Chance alone would leave gaps in a few dozen seeds. So a round of sixteen seeds pairs each kind of member with each set of roles, and four
     * rounds run each pair on v2, on v3 with BFT, and twice on v3 with Raft. Two of those rounds begin with the hardest fault for the roles.
     */
    static Plan of(long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        MemberKind member = KINDS.get(Math.floorMod(seed, KINDS.size()));
        Roles roles = ROLES.get(Math.floorMod(seed / KINDS.size(), ROLES.size()));
        int round = Math.floorMod(seed / 16, 4);
        int platform = Math.floorMod(round + seed + seed / 4, 4);
        boolean fabric3 = platform != 0;
        boolean bft = platform == 2;
        boolean stateTransfer = roles != Roles.SAMPLE && random.nextBoolean();
        boolean smallestId = random.nextInt(4) > 0;
        return new Plan(
                seed,
                fabric3,
                bft,
                roles,
                stateTransfer,
                member,
                smallestId,
                drawSteps(roles, round < 2, random),
                random.nextBoolean());
    }

    private static List<Step> drawSteps(Roles roles, boolean hardestFirst, RandomGenerator random) {
        List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
        Fault hardest = switch (roles) {
            case SAMPLE -> Fault.LONG_OUTAGE;
            case ELECTED -> Fault.FULL_DISK;
            case GO_LEADS -> Fault.PEER1_KILLED;
            case MEMBER_LEADS -> Fault.GO_PEERS_START_LATE;
        };
        Fault first = hardestFirst ? hardest : faults.get(random.nextInt(faults.size()));
        faults.remove(first);
        Fault second = faults.get(random.nextInt(faults.size()));
        return List.of(new Step(first, first.drawLength(random)), new Step(second, second.drawLength(random)));
    }

    /** Returns the plans for seeds and ranges such as {@code 3,10..20}. */
    static List<Plan> select(String seeds) {
        return Stream.of(seeds.split(",", -1))
                .flatMapToLong(Plan::range)
                .distinct()
                .mapToObj(Plan::of)
                .toList();
    }

    private static LongStream range(String text) {
        String[] bounds = text.strip().split("\\.\\.", 2);
        long first = Long.parseLong(bounds[0]);
        long last = Long.parseLong(bounds[bounds.length - 1]);
        if (last < first) {
            throw new IllegalArgumentException("the range " + text + " has no seeds");
        }
        return LongStream.rangeClosed(first, last);
    }

    Plan withOnlyGoPeers() {
        return new Plan(seed, fabric3, bft, roles, stateTransfer, MemberKind.GO, smallestId, steps, leavesByKill);
    }

    /** Names the run's directory and files. */
    String name() {
        return "seed" + seed + (member == MemberKind.GO ? "-go" : "");
    }

    /** Returns the variables by which a Go peer in this seat differs from the sample configuration. */
    Map<String, String> goSettings(Seat seat) {
        Map<String, String> settings = new HashMap<>();
        // A second attempt at a missing private value would otherwise come after an hour.
        settings.put("CORE_PEER_GOSSIP_PVTDATA_RECONCILESLEEPINTERVAL", "15s");
        settings.put("CORE_LEDGER_PVTDATASTORE_DEPRIORITIZEDDATARECONCILERINTERVAL", "30s");
        if (roles != Roles.SAMPLE && seat != Seat.WITNESS) {
            settings.put("CORE_PEER_GOSSIP_USELEADERELECTION", Boolean.toString(roles == Roles.ELECTED));
            settings.put("CORE_PEER_GOSSIP_ORGLEADER", Boolean.toString(roles.isStaticLeader(seat)));
            settings.put("CORE_PEER_GOSSIP_STATE_ENABLED", Boolean.toString(stateTransfer));
            settings.put("CORE_PEER_DELIVERYCLIENT_BLOCKGOSSIPENABLED", "true");
            // Under BFT, a Go leader pushes blocks only with this policy.
            settings.put("CORE_PEER_DELIVERYCLIENT_POLICY", "simple");
        }
        return settings;
    }

    @Override
    public String toString() {
        return "seed %d %s %s go=%s%s member=%s%s %s leaves=%s"
                .formatted(
                        seed,
                        fabric3 ? "v3" : "v2",
                        bft ? "BFT" : "Raft",
                        roles,
                        stateTransfer ? "+state" : "",
                        member,
                        smallestId ? "+smallest" : "",
                        steps,
                        leavesByKill ? "SIGKILL" : "SIGTERM");
    }
}
