package dev.grapevine.channel;

import dev.grapevine.channel.store.MessageStore;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.hyperledger.fabric.protos.gossip.StateInfo;

/**
 * The newest state info of every peer in a channel, our own among them. It has no time to live: an entry stays while
 * discovery knows its peer, alive or dead. The caller has verified every message.
 *
 * <p>The messages of one channel take at most 32 MiB. Beyond that, the organisation that takes most loses its largest ones.
 */
final class StateInfoCache {
    /** Bound on the state info kept for one channel. */
    static final long MAX_BYTES = 32L << 20;

    private static final long MIX = 0x9E3779B97F4A7C15L;

    private final MessageStore<PkiId> store;
    /** Heights that peers have said themselves since their state info. */
    private final Map<PkiId, Long> heard = new HashMap<>();

    private long version;
    private Runnable onChange = () -> {};

    /** No height held is greater; one that was may have been superseded by a smaller. */
    private long highest;

    /** @param owner returns whose share of the bytes a peer's state info counts towards */
    StateInfoCache(Function<PkiId, ?> owner) {
        store = new MessageStore<>(StateInfoCache::subject, message -> owner.apply(subject(message)), MAX_BYTES);
    }

    boolean isFresh(SignedGossipMessage stateInfo) {
        return store.isFresh(stateInfo);
    }

    MessageStore.Outcome add(SignedGossipMessage stateInfo) {
        boolean onlyHeight = isOnlyHeight(stateInfo);
        int expected = size() + (contains(subject(stateInfo)) ? 0 : 1);
        MessageStore.Outcome outcome = store.add(stateInfo);
        if (size() < expected) {
            // Some have given way.
            heard.keySet().removeIf(peer -> !contains(peer));
            changed();
        }
        if (outcome == MessageStore.Outcome.ADDED) {
            heard.remove(subject(stateInfo));
            highest = higher(highest, stateInfo);
            if (!onlyHeight) {
                changed();
            }
        }
        return outcome;
    }

    /** A peer that has state info here has itself said another height, which counts until its next state info. */
    void heard(PkiId peer, long height) {
        if (contains(peer)) {
            heard.put(peer, height);
            highest = Long.compareUnsigned(height, highest) > 0 ? height : highest;
        }
    }

    /** The height a peer said last; 0 if it has said none. */
    long heightOf(PkiId peer) {
        Long said = heard.get(peer);
        return said != null
                ? said
                : of(peer).map(info -> info.getProperties().getLedgerHeight()).orElse(0L);
    }

    private static long higher(long height, SignedGossipMessage stateInfo) {
        long said = stateInfo.message().getStateInfo().getProperties().getLedgerHeight();
        return Long.compareUnsigned(said, height) > 0 ? said : height;
    }

    /** Whether anybody may say to have more blocks than these: false for sure, true perhaps no longer. */
    boolean mayBeAbove(long height) {
        return Long.compareUnsigned(highest, height) > 0;
    }

    /** Whether all that a message says beyond what is held of its peer is another height. */
    boolean isOnlyHeight(SignedGossipMessage stateInfo) {
        StateInfo info = stateInfo.message().getStateInfo();
        // The standing and the support for zones are not part of the hash, which must stay the same for a rolling
        // upgrade.
        return of(StateInfoCache.subject(stateInfo))
                .filter(held -> participation(held, true) == participation(info, true))
                .filter(held -> Standing.of(held.getProperties()).equals(Standing.of(info.getProperties())))
                .filter(held -> Zones.Support.of(held.getProperties()) == Zones.Support.of(info.getProperties()))
                .isPresent();
    }

    /**
     * A hash of a state info without its height, which is the same at all nodes and need not withstand an attacker.
     *
     * @param withRole whether the {@link SupplyRole} and the {@link OrdererContact} count. They do not between organisations, where they are of no use
     */
    static long participation(StateInfo info, boolean withRole) {
        long hash = info.getTimestamp().getIncNum() ^ info.getPkiId().hashCode();
        for (Chaincode chaincode : info.getProperties().getChaincodesList()) {
            hash = hash * MIX ^ chaincode.toByteString().hashCode();
        }
        SupplyRole role = withRole ? SupplyRole.of(info.getProperties()) : SupplyRole.UNKNOWN;
        hash += role == SupplyRole.FOLLOWING ? 0 : role.number();
        hash += withRole ? MIX * OrdererContact.of(info.getProperties()).number() : 0;
        return info.getProperties().getLeftChannel() ? ~hash * MIX : hash * MIX;
    }

    /** Changes whenever a peer begins or ends to take part, or says something else that is more than another height. */
    long version() {
        return version;
    }

    Optional<StateInfo> of(PkiId peer) {
        return message(peer).map(message -> message.message().getStateInfo());
    }

    Optional<SignedGossipMessage> message(PkiId peer) {
        return store.get(peer);
    }

    boolean contains(PkiId peer) {
        return store.get(peer).isPresent();
    }

    int size() {
        return store.size();
    }

    List<SignedGossipMessage> all() {
        return store.messages();
    }

    /** Removes one message if it is still the newest of its peer. */
    void remove(SignedGossipMessage stateInfo) {
        forget(held -> held == stateInfo);
    }

    void removeIf(Predicate<PkiId> peer) {
        forget(held -> peer.test(subject(held)));
    }

    private void forget(Predicate<SignedGossipMessage> doomed) {
        if (store.removeIf(doomed)) {
            changed();
            heard.clear();
            highest = 0;
            store.messages().forEach(held -> highest = higher(highest, held));
        }
    }

    /** Returns the peer that a well-formed state-info message is about. */
    static PkiId subject(SignedGossipMessage stateInfo) {
        return stateInfo.reading(
                PkiId.class,
                message -> new PkiId(message.message().getStateInfo().getPkiId()));
    }

    /** Sets the listener for changes of {@link #version}. */
    void onChange(Runnable listener) {
        onChange = listener;
    }

    private void changed() {
        version++;
        onChange.run();
    }
}
