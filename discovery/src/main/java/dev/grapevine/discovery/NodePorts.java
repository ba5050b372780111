package dev.grapevine.discovery;

import static dev.grapevine.proto.metrics.GossipMetrics.GOSSIP_DROPPED;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.base.time.Workers;
import dev.grapevine.comm.Comm;
import dev.grapevine.crypto.IdentityStore;
import dev.grapevine.crypto.MessageCrypto;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.InnerMessages;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PayloadVerifier;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.metrics.RejectionLog;
import java.util.Optional;

/** The parts of a node that discovery and gossip work with, and what follows from them. */
public record NodePorts(
        Scheduler scheduler,
        Workers workers,
        Comm comm,
        Membership membership,
        IdentityStore identities,
        MessageCrypto crypto,
        SigningIdentity self,
        RejectionLog rejections,
        InnerMessages messages,
        Meters meters) {
    /** Counts something that is dropped without anybody being to blame (metric {@code gossip_dropped}, by reason). */
    public void drop(String reason) {
        GOSSIP_DROPPED.in(meters, reason).increment();
    }

    /** Counts and logs a peer's misbehaviour. */
    public void reject(Object from, String reason, String detail) {
        rejections.report(from, new Rejection(reason, detail));
    }

    /** As {@link #reject(Object, String, String)}, of a reason that a check gave. */
    public void reject(Object from, Rejection why) {
        rejections.report(from, why);
    }

    /** The organisation of a peer, ourselves included; empty if its identity is not known. */
    public Optional<MspId> organisationOf(PkiId peer) {
        return peer.equals(self.pkiId()) ? Optional.of(self.mspId()) : identities.organisationOf(peer);
    }

    public boolean isOwnOrganisation(PkiId peer) {
        return organisationOf(peer).filter(self.mspId()::equals).isPresent();
    }

    /** Whether we deal with a peer, or ourselves with others, by Grapevine's extensions. */
    public boolean isExtended(PkiId peer) {
        return membership.lookup(peer).filter(membership::sharesExtensions).isPresent();
    }

    /** Decides which peers may learn of which. */
    public DisclosurePolicy disclosure() {
        return new DisclosurePolicy(this);
    }

    /** Chooses the peers that we ask and tell. */
    public Neighbourhood neighbourhood() {
        return new Neighbourhood(this);
    }

    /** A verifier of a peer's signatures for a worker; empty if its identity is not known. */
    public Optional<PayloadVerifier> verifierOf(PkiId peer) {
        return identities.verifierOf(peer, scheduler.wallTime());
    }

    /** Whether discovery knows an external endpoint of a peer, alive or dead. */
    public boolean hasExternalEndpoint(PkiId peer) {
        return membership
                .lookup(peer)
                .filter(member -> member.hasExternalEndpoint())
                .isPresent();
    }
}
