package dev.grapevine.services;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.proposal.Access;
import dev.grapevine.cluster.MemberAdmin;
import dev.grapevine.crypto.NetworkTrust;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.msp.Identity;
import dev.grapevine.crypto.msp.MspIdentity;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.ledger.configuration.Resources;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.AccessControl.LocalRole;
import java.time.Clock;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Access control as Fabric has it: its default policy for each resource, or the policy that the channel's configuration names. Policies
 * do not look at a clock, so every check here also refuses an expired certificate.
 */
public final class ChannelAccess implements AccessControl, Access {
    private final NetworkTrust trust;
    private final Clock clock;
    private final ByteString self;
    private final Grants grants = new Grants();
    private final RefusedCallers refused = new RefusedCallers();
    private final IdemixCallers idemixCallers;
    private volatile Optional<BiConsumer<ByteString, Rejection>> observer = Optional.empty();

    public ChannelAccess(NetworkTrust trust, Clock clock) {
        this(trust, clock, ByteString.EMPTY);
    }

    /** @param self this peer's serialised identity, in its canonical form */
    public ChannelAccess(NetworkTrust trust, Clock clock, ByteString self) {
        this(trust, clock, self, new IdemixCallers(System::nanoTime));
    }

    ChannelAccess(NetworkTrust trust, Clock clock, ByteString self, IdemixCallers idemixCallers) {
        this.self = self;
        this.idemixCallers = idemixCallers;
        this.trust = trust;
        this.clock = clock;
    }

    /** Reports the callers that are no valid members. Each refusal then costs a second check of the caller. */
    public void onRefusedIdentity(BiConsumer<ByteString, Rejection> listener) {
        observer = Optional.of(listener);
    }

    private Rejection reported(String channel, SignedData caller, Rejection refusal) {
        observer.ifPresent(
                listener -> membership(channel, caller).ifPresent(why -> listener.accept(caller.identity(), why)));
        return refusal;
    }

    /** The clock by which certificates expire. */
    public Clock clock() {
        return clock;
    }

    @Override
    public Optional<Rejection> checkLocal(LocalRole role, SignedData caller) {
        return logged("", "local/" + role.name().toLowerCase(Locale.ROOT), caller.identity(), local(role, caller));
    }

    @Override
    public boolean hasRole(LocalRole role, SignedData caller) {
        return local(role, caller).isEmpty();
    }

    private Optional<Rejection> logged(
            String channel, String resource, ByteString identity, Optional<Rejection> refusal) {
        refusal.ifPresent(why -> refused.report(channel, resource, identity, why));
        return refusal;
    }

    private Optional<Rejection> local(LocalRole role, SignedData caller) {
        return refusal(role == LocalRole.ADMIN ? trust.evaluateLocalAdmin(caller) : trust.evaluateLocalMember(caller));
    }

    @Override
    public boolean isThisPeer(SignedData caller) {
        Verdict<Identity> member = trust.evaluateLocalMember(caller);
        return refusal(member).isEmpty() && member.value().canonical().equals(self);
    }

    @Override
    public Optional<Rejection> checkLocalAdmin(SignedData caller) {
        return checkLocal(LocalRole.ADMIN, caller)
                .map(why -> reworded(why, RefusalTexts.ofLocalProposal(LocalRole.ADMIN, why)));
    }

    @Override
    public Optional<Rejection> checkMember(String channel, SignedData caller) {
        return logged(channel, "membership", caller.identity(), membership(channel, caller))
                .map(why -> reported(channel, caller, why))
                .map(why -> reworded(why, RefusalTexts.ofCreator(channel, caller.identity(), why)));
    }

    private Optional<Rejection> membership(String channel, SignedData caller) {
        if (channel.isEmpty()) {
            return local(LocalRole.MEMBER, caller);
        }
        return refusal(trust.config(new ChannelId(channel))
                .map(config -> idemixCallers
                        .refusal(config.msps(), caller)
                        .<Verdict<MspIdentity>>map(Verdict::rejected)
                        .orElseGet(() -> config.msps().deserializeAny(caller.identity()))
                        .then(identity -> signer(identity, caller)))
                .orElseGet(() -> Verdict.rejected("unknown-channel", channel + " is not joined")));
    }

    private static Verdict<MspIdentity> signer(MspIdentity identity, SignedData caller) {
        Optional<Rejection> fault = identity.validate();
        if (fault.isPresent()) {
            return Verdict.rejected(fault.get());
        }
        return identity.verify(caller.signature(), caller.data())
                ? Verdict.accepted(identity)
                : Verdict.rejected("bad-signature", "");
    }

    @Override
    public Optional<Rejection> checkRight(String channel, String resource, ByteString identity) {
        Optional<ChannelConfig> found =
                ChannelId.isLegal(channel) ? trust.config(new ChannelId(channel)) : Optional.empty();
        if (found.isEmpty()) {
            return Optional.of(new Rejection(
                    "no-channel", resource + " belongs to a channel, and no channel of this peer is named"));
        }
        ChannelConfig config = found.get();
        return logged(channel, resource, identity, grants.refusal(config, Resources.policy(config, resource), identity))
                .map(why -> unsatisfied(config, resource, why));
    }

    @Override
    public Optional<Rejection> checkChannel(ChannelId channel, String resource, SignedData caller) {
        return trust.config(channel)
                .flatMap(config -> logged(
                                channel.name(),
                                resource,
                                caller.identity(),
                                idemixCallers.refusal(config.msps(), caller))
                        .map(why -> unsatisfied(config, resource, why)))
                .or(() -> checkChannelAgain(channel, resource, caller))
                .map(why -> reported(channel.name(), caller, why));
    }

    @Override
    public Optional<Rejection> checkChannelAgain(ChannelId channel, String resource, SignedData caller) {
        Verdict<MspIdentity> verdict = trust.evaluate(
                channel,
                (config, signer) ->
                        grants.refusal(config, Resources.policy(config, resource), caller.identity(), signer),
                caller);
        return logged(channel.name(), resource, caller.identity(), refusal(verdict))
                .map(why -> trust.config(channel)
                        .filter(config -> !verdict.isAccepted())
                        .map(config -> unsatisfied(config, resource, why))
                        .orElse(why));
    }

    private static Rejection unsatisfied(ChannelConfig config, String resource, Rejection why) {
        String policy = Resources.policy(config, resource);
        return reworded(
                why,
                config.application().acls().containsKey(resource)
                        ? RefusalTexts.ofAcl(policy, why)
                        : RefusalTexts.ofDefaultPolicy(config.channel().name(), policy, why));
    }

    private static Rejection reworded(Rejection why, String text) {
        return new Rejection(why.reason(), text);
    }

    @Override
    public Optional<Instant> expiry(ChannelId channel, SignedData caller) {
        return trust.config(channel)
                .flatMap(config ->
                        config.msps().deserializeAny(caller.identity()).accepted())
                .map(MspIdentity::notAfter);
    }

    private Optional<Rejection> refusal(Verdict<? extends MspIdentity> verdict) {
        return MemberAdmin.refusal(verdict, clock);
    }
}
