package dev.grapevine.interop.differential;

import dev.grapevine.chaincode.script.Invocation;
import dev.grapevine.ledger.Policies;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.peer.CollectionPolicyConfig;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;

/** Generates transactions on so few keys that their puts, deletions, purges, policies and expiry meet. */
final class Workload {
    static final String PUBLIC = Invocation.PUBLIC;
    static final List<String> KEYS = List.of("k1", "k2", "k3", "k4", "k5");

    private static final String ORG1 = "Org1MSP";
    private static final String ORG2 = "Org2MSP";
    private static final String LASTING = "lasting";
    private static final String EXPIRING = "expiring";

    /** The peers' organisation leaves and joins this collection. */
    private static final String SHARED = "shared";

    private static final String IMPLICIT = "_implicit_org_" + ORG1;

    static final List<String> COLLECTIONS = List.of(LASTING, EXPIRING, SHARED, IMPLICIT);

    /** Whether some deletions of private keys are purges. */
    boolean purges = true;

    /** The number of the newest block with a purge. */
    long lastPurge = -1;

    private final Channel channel;
    private final RandomGenerator random;
    private final Consumer<String> journal;
    private final int blockToLive;
    private final int sharedBlockToLive;

    /** The keys that the present block removes. Only the other keys get a policy. */
    private final Set<String> removed = new HashSet<>();

    private boolean isMember = true;
    private int values;

    Workload(Channel channel, RandomGenerator random, Consumer<String> journal) {
        this.channel = channel;
        this.random = random;
        this.journal = journal;
        this.blockToLive = random.nextInt(3, 9);
        this.sharedBlockToLive = random.nextBoolean() ? 0 : random.nextInt(8, 16);
    }

    /** Commits a definition with the present members. */
    void define() {
        journal.accept("define: blockToLive=%d sharedBlockToLive=%d isMember=%b"
                .formatted(blockToLive, sharedBlockToLive, isMember));
        channel.define(Policies.collections(
                collection(LASTING, ORG1, 0),
                collection(EXPIRING, ORG1, blockToLive),
                collection(SHARED, isMember ? ORG1 : ORG2, sharedBlockToLive)));
    }

    private static StaticCollectionConfig.Builder collection(String name, String member, int blockToLive) {
        return Policies.collection(name)
                .setBlockToLive(blockToLive)
                .setMemberOrgsPolicy(CollectionPolicyConfig.newBuilder().setSignaturePolicy(Policies.memberOf(member)));
    }

    /** Gives every key a value. */
    void fill() {
        commit(COLLECTIONS.stream()
                .map(collection -> channel.endorse(KEYS.stream()
                        .map(key -> new Change(Change.Action.PUT, collection, key, "v" + ++values))
                        .toList()))
                .toList());
    }

    /** Commits some blocks, and sometimes changes the members of a collection first. */
    void advance() {
        if (random.nextInt(isMember ? 8 : 2) == 0) {
            isMember = !isMember;
            define();
        }
        for (int blocks = random.nextInt(1, 6); blocks > 0; blocks--) {
            commit(endorseBlock());
        }
    }

    private void commit(List<Channel.Endorsed> block) {
        channel.order(block);
        channel.awaitCommits();
    }

    /** A transaction is invalid if an earlier one in its block has changed the policy of one of its keys. */
    List<Channel.Endorsed> endorseBlock() {
        removed.clear();
        return Stream.generate(this::changes)
                .limit(random.nextInt(1, 4))
                .map(this::endorse)
                .toList();
    }

    private Channel.Endorsed endorse(List<Change> changes) {
        List<Change> foreign = changes.stream()
                .filter(change -> !isMember && change.collection().equals(SHARED))
                .toList();
        return foreign.isEmpty() ? channel.endorse(changes) : channel.endorseElsewhere(foreign);
    }

    private List<Change> changes() {
        List<Change> changes = new ArrayList<>();
        do {
            String collection = oneOf(List.of(PUBLIC, LASTING, LASTING, EXPIRING, EXPIRING, SHARED, IMPLICIT));
            for (int count = random.nextInt(1, 4); count > 0; count--) {
                changes.add(change(collection));
            }
        } while (random.nextInt(4) == 0);
        return changes;
    }

    private Change change(String collection) {
        String key = oneOf(KEYS);
        // A policy renews a key, so that its value outlives its write set.
        if (random.nextInt(collection.equals(EXPIRING) ? 2 : 8) == 0 && !removed.contains(collection + key)) {
            return new Change(Change.Action.POLICY, collection, key, oneOf(List.of(ORG1, ORG2)));
        }
        if (random.nextInt(5) < 3) {
            return new Change(Change.Action.PUT, collection, key, "v" + ++values);
        }
        removed.add(collection + key);
        boolean isPurge = !collection.equals(PUBLIC) && random.nextInt(5) < 2 && purges;
        if (isPurge) {
            lastPurge = channel.height();
        }
        return new Change(isPurge ? Change.Action.PURGE : Change.Action.DELETE, collection, key, "");
    }

    private String oneOf(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
