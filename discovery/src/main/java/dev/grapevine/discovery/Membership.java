package dev.grapevine.discovery;

import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The peers that are known, for the modules that talk to them. On the loop only. */
public interface Membership {
    NetworkMember self();

    /** The other living members, in the order of their PKI-IDs; a new list whenever a member comes, goes or changes. */
    List<NetworkMember> alive();

    /** Returns the peers that are known and not alive. */
    default List<NetworkMember> dead() {
        return List.of();
    }

    /** Returns the knowledge about a peer, be it ourselves, alive or dead. */
    Optional<NetworkMember> lookup(PkiId pkiId);

    /** Whether a peer is alive at the moment; true for ourselves. */
    boolean isAlive(PkiId pkiId);

    /** The living members that speak Grapevine's extensions, and so wait for none of the repetitions of Fabric's protocol. */
    List<NetworkMember> extended();

    /** Of the living, those with whom we deal by Fabric's protocol alone. */
    List<NetworkMember> plain();

    /**
     * Whether an alive message has come lately from a peer whose identity we do not hold. Nothing is known of that peer until its identity
     * is here, and it may have no reason to show the identity again.
     */
    default boolean hasStrangers() {
        return false;
    }

    /** When a Grapevine peer has last reported that bulk data from this peer is arriving. It does so a few times a second. */
    default OptionalLong progressAt(PkiId pkiId) {
        return OptionalLong.empty();
    }

    /** How long the latest probe between this node and a peer took. It is empty for most peers of a large network, because only neighbours are probed. */
    default Optional<Duration> roundTripTo(PkiId pkiId) {
        return Optional.empty();
    }

    /** The incarnation in a peer's last alive message, or our own. It is 0 for an unknown peer. */
    default long incarnationOf(PkiId pkiId) {
        return 0;
    }

    /** Whether a running process with the same identity has displaced this one, which must then not outdate that process's messages. */
    default boolean isDisplaced() {
        return false;
    }

    /** The few peers that we probe or that probe us; news that is not urgent goes to these peers alone. */
    default List<PkiId> neighbours() {
        return List.of();
    }

    /** Whether a peer and we both speak Grapevine's extensions, so that we may send it what Fabric does not know. */
    default boolean sharesExtensions(NetworkMember peer) {
        return self().isExtended() && peer.isExtended();
    }
}
