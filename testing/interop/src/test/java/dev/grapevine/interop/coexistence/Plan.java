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
 * @param pushes whether a key tells the member to push to Go peers
 * @param earlierFile whether the member is configured as for an earlier release
 * @param quiet whether no block is ordered between the member's arrival and the first fault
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
        boolean pushes,
        boolean earlierFile,
        boolean quiet,
        List<Step> steps,
        boolean leavesByKill) {
    private static final List<MemberKind> KINDS =
            List.of(MemberKind.NODE_INIT, MemberKind.CHART, MemberKind.IMAGE, MemberKind.LIBRARY);
    private static final List<Roles> ROLES = List.of(Roles.values());

    /** A fault, and the least time that it lasts. */
    record Step(Fault fault, Duration length, Overlap overlap) {
        @Override
        public String toString() {
            return fault + ":" + length.toSeconds() + "s" + (overlap == Overlap.NONE ? "" : "+" + overlap);
        }

        static Step draw(Fault fault, RandomGenerator random) {
            List<Overlap> fitting = Stream.of(Overlap.values())
                    .filter(overlap -> overlap.fits(fault))
                    .toList();
            return new Step(fault, fault.drawLength(random), fitting.get(random.nextInt(fitting.size())));
        }
    }

    /**
     * Chance alone would leave gaps in a few dozen seeds. So a round of sixteen seeds pairs each kind of member with each set of roles, and four
     * rounds run each pair on v2, on v3 with BFT, and twice on v3 with Raft. Two of those rounds begin with the hardest fault for the roles,
     * and a third cuts the route of the Go peers on a quiet channel.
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
        // The manual allows the key only where no Go peer pulls for itself, so the member must win an election.
        boolean wins = smallestId && (member == MemberKind.CHART || member == MemberKind.LIBRARY);
        boolean pushes = roles == Roles.MEMBER_LEADS || (roles == Roles.ELECTED && random.nextBoolean() && wins);
        return new Plan(
                seed,
                fabric3,
                bft,
                roles,
                stateTransfer,
                member,
                smallestId,
                pushes,
                random.nextBoolean(),
                round == 2 || random.nextBoolean(),
                drawSteps(roles, round, random),
                random.nextBoolean());
    }

    private static List<Step> drawSteps(Roles roles, int round, RandomGenerator random) {
        List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
        Fault hardest = switch (roles) {
            case SAMPLE -> Fault.LONG_OUTAGE;
            case ELECTED -> Fault.FULL_DISK;
            case GO_LEADS -> Fault.PEER1_KILLED;
            case MEMBER_LEADS -> Fault.GO_PEERS_START_LATE;
        };
        Fault first = switch (round) {
            case 0, 1 -> hardest;
            case 2 -> Fault.GO_PEERS_UNROUTED;
            default -> faults.get(random.nextInt(faults.size()));
        };
        faults.remove(first);
        Fault second = faults.get(random.nextInt(faults.size()));
        return List.of(Step.draw(first, random), Step.draw(second, random));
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
        return new Plan(
                seed,
                fabric3,
                bft,
                roles,
                stateTransfer,
                MemberKind.GO,
                smallestId,
                pushes,
                earlierFile,
                quiet,
                steps,
                leavesByKill);
    }

    /** Whether the member has a zone. This has its own lot, so that the other choices of a seed do not depend on it. */
    boolean isLabelled() {
        return new SplittableRandom(~seed).nextBoolean();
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
        return "seed %d %s %s go=%s%s member=%s%s%s%s%s %s%s leaves=%s"
                .formatted(
                        seed,
                        fabric3 ? "v3" : "v2",
                        bft ? "BFT" : "Raft",
                        roles,
                        stateTransfer ? "+state" : "",
                        member,
                        smallestId ? "+smallest" : "",
                        pushes ? "+pushes" : "",
                        earlierFile ? "+earlier" : "",
                        isLabelled() ? "+zone" : "",
                        quiet ? "quiet " : "",
                        steps,
                        leavesByKill ? "SIGKILL" : "SIGTERM");
    }
}
