package dev.grapevine.data;

import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.Extension;
import java.util.List;
import java.util.Optional;

/** The other peers, as shared data sees them: only peers that announce that they take part. On the loop only. */
public interface DataPeers {
    /** The living members of a scope without ourselves, in the order of their PKI-IDs. */
    List<PkiId> in(Scope scope);

    /** A few of the scope's members, to which there are links anyway. */
    List<PkiId> neighbours(Scope scope);

    /** Whether a peer with whom there is a link belongs to a scope, or whether we belong to it ourselves. */
    boolean isIn(Scope scope, PkiId peer);

    /** Whether a peer's entries and leases count in a scope. A former member of a group must still hand them over, however late. */
    default boolean hears(Scope scope, PkiId peer) {
        return isIn(scope, peer);
    }

    /** Whether {@link #in} may lack a member that has not closed. */
    default boolean hasLostMembers() {
        return missesMembers();
    }

    /**
     * The living member of a scope that has a name in its certificate, be it ourselves.
     *
     * @param name of a member of another organisation, its MSP ID and a slash before it: {@code Org2MSP/peer0.org2.example.com}
     */
    Optional<PkiId> named(Scope scope, String name);

    /** Returns all living members that {@link #named} may find. A replaced host and its successor have one name. */
    default List<PkiId> allNamed(Scope scope, String name) {
        return named(scope, name).stream().toList();
    }

    /** The name by which {@link #named} finds a peer, with its organisation; another one with each certificate where that is not known. */
    String name(PkiId peer);

    /** The data centre that a peer says to be in, be it ourselves; empty if it says nothing. */
    String zone(PkiId peer);

    /** The identity of a peer, if it is held. */
    Optional<ValidIdentity> identityOf(PkiId peer);

    /** Names the member to which a certificate belongs, even an expired or revoked one. Safe from any thread. */
    default String memberOf(ValidIdentity identity) {
        return identity.mspId().name() + "/" + identity.commonName();
    }

    /** Whether a seed or a failed member may be running, although it does not respond. */
    default boolean missesMembers() {
        return false;
    }

    /** Whether this member has never caught up with the others, in this run or an earlier one. */
    default boolean isNewcomer() {
        return false;
    }

    /** Sends without a promise. */
    void send(Extension extension, PkiId peer);
}
