package dev.grapevine.ledger.privatedata;

import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.ledger.definition.Definition;
import java.util.Optional;

/**
 * The result of storing a pushed set, with what this peer's own state says of its collection.
 *
 * @param fresh whether the set is new here and waits for its transaction
 * @param members the policy of the peers that may have the set; no peer satisfies it while the collection is not defined
 * @param blocksToLive blocks after which the set expires, unsigned; 0 for never
 * @param copies how many peers an endorser pushes the set to, at most
 */
public record Kept(boolean fresh, Policy members, long blocksToLive, int copies) {

    /** The result under a collection's definition, which is empty if the state does not define the collection yet. */
    public static Kept of(boolean fresh, Optional<Definition.Collection> collection) {
        return new Kept(
                fresh,
                PrivateWriteSet.members(collection.map(Definition.Collection::membership)),
                collection.map(Definition.Collection::blocksToLive).orElse(0L),
                collection.map(Definition.Collection::copies).orElse(0));
    }
}
