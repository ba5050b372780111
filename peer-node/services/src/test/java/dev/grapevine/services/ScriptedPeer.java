package dev.grapevine.services;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.endorse.EndorserMetrics;
import dev.grapevine.chaincode.endorse.Purpose;
import dev.grapevine.chaincode.hosting.ApplicationChaincodes;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.ledger.RecordedChain;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.admin.ChannelAgreement;
import dev.grapevine.proto.admin.MissingPrivateData;
import dev.grapevine.services.AccessControl.LocalRole;
import dev.grapevine.services.endorser.EndorserSettings;
import dev.grapevine.state.CatchUpProgress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.discovery.Peer;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.Response;

/**
 * The rest of a peer, as a test of its services scripts it. Callers say what they are: "admin", "member" or "reader"; everybody but the
 * stranger may use a channel.
 */
public final class ScriptedPeer
        implements ChannelAdministration, ChannelReports, AccessControl, VisiblePeers, ApplicationChaincodes {
    public static final PkiId LEADER = new PkiId(ByteString.copyFromUtf8("who leads"));

    /** Admits proposals of any age. */
    public static final EndorserSettings ENDORSER =
            new EndorserSettings(2500, Optional.empty(), new EndorserMetrics(Meters.NONE));

    /** The resources of channels that callers have asked for. */
    public final List<String> resources = new CopyOnWriteArrayList<>();

    public final Set<String> joined = new ConcurrentSkipListSet<>(Set.of(RecordedChain.CHANNEL.name()));
    public final List<VisiblePeer> inChannel = new CopyOnWriteArrayList<>();
    public final List<PkiId> removed = new CopyOnWriteArrayList<>();
    public final List<VisiblePeer> all = new CopyOnWriteArrayList<>();

    /** These chaincodes fail later and on another thread, as real ones do. All others fail at once. */
    public volatile List<Chaincode> hosted = List.of();

    public volatile String stranger = "stranger";
    public volatile Optional<CatchUpProgress> catchUp = Optional.empty();
    private volatile Optional<Path> joiningWith = Optional.empty();

    /** A peer whose id and identity are its address. */
    public static VisiblePeer visible(String address, MspId organisation, long height, Chaincode... chaincodes) {
        ByteString name = ByteString.copyFromUtf8(address);
        return new VisiblePeer(
                new NetworkMember(new PkiId(name), address, "", ByteString.EMPTY, 0),
                organisation,
                height,
                List.of(chaincodes),
                Peer.newBuilder().setIdentity(name).build());
    }

    @Override
    public CompletableFuture<List<VisiblePeer>> all() {
        return CompletableFuture.completedFuture(List.copyOf(all));
    }

    @Override
    public CompletableFuture<List<VisiblePeer>> inChannel(ChannelId channel) {
        return CompletableFuture.completedFuture(List.copyOf(inChannel));
    }

    @Override
    public CompletableFuture<Set<PkiId>> belonging(ChannelId channel, Set<PkiId> peers) {
        return CompletableFuture.completedFuture(
                peers.stream().filter(peer -> !removed.contains(peer)).collect(Collectors.toSet()));
    }

    @Override
    public List<Chaincode> in(ChannelId channel) {
        return hosted;
    }

    @Override
    public CompletableFuture<ProposalResponse> process(UnpackedProposal proposal, Purpose purpose) {
        ProposalResponse failure = ProposalResponse.newBuilder()
                .setResponse(Response.newBuilder()
                        .setStatus(500)
                        .setMessage("chaincode " + proposal.chaincode() + " is not available"))
                .build();
        return hosted.isEmpty()
                ? CompletableFuture.completedFuture(failure)
                : new CompletableFuture<ProposalResponse>().completeOnTimeout(failure, 100, TimeUnit.MILLISECONDS);
    }

    @Override
    public CompletableFuture<Optional<Leadership>> leadership(ChannelId channel) {
        return CompletableFuture.completedFuture(
                Optional.of(new Leadership(new MspId("Org1MSP"), Optional.of(LEADER), false)));
    }

    @Override
    public CompletableFuture<Optional<ChannelAgreement>> agreement(ChannelId channel) {
        return CompletableFuture.completedFuture(Optional.of(
                ChannelAgreement.newBuilder().setFork("B and C agree").build()));
    }

    @Override
    public CompletableFuture<Optional<CatchUpProgress>> catchUp(ChannelId channel) {
        return CompletableFuture.completedFuture(catchUp);
    }

    @Override
    public CompletableFuture<Verdict<ChannelId>> join(Path snapshot) {
        joiningWith = Optional.of(snapshot);
        return snapshot.endsWith("damaged")
                ? CompletableFuture.completedFuture(Verdict.rejected("bad-snapshot", "it is damaged"))
                : CompletableFuture.completedFuture(Verdict.accepted(new ChannelId("snapshot")));
    }

    @Override
    public CompletableFuture<Optional<MissingPrivateData>> missingPrivateData(
            ChannelId id, boolean reconcile, int limit) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    @Override
    public Optional<Path> joiningWith() {
        return joiningWith;
    }

    @Override
    public CompletableFuture<Verdict<ChannelId>> join(Block configBlock) {
        String name = "joined-" + configBlock.getHeader().getNumber();
        return CompletableFuture.completedFuture(
                joined.add(name)
                        ? Verdict.accepted(new ChannelId(name))
                        : Verdict.rejected("joined-already", "ledger [" + name + "] already exists"));
    }

    @Override
    public CompletableFuture<Verdict<ChannelId>> leave(ChannelId channel) {
        return CompletableFuture.completedFuture(
                joined.remove(channel.name())
                        ? Verdict.accepted(channel)
                        : Verdict.rejected(NOT_JOINED, channel.name()));
    }

    @Override
    public Optional<Rejection> checkLocal(LocalRole role, SignedData caller) {
        String is = caller.identity().toStringUtf8();
        boolean member = is.equals("member") || is.equals("reader");
        boolean may = is.equals("admin") || (member && role == LocalRole.MEMBER);
        return may ? Optional.empty() : Optional.of(new Rejection("not-" + role, is + " is none"));
    }

    @Override
    public Optional<Rejection> checkMember(String channel, SignedData caller) {
        return (channel.isEmpty() ? checkLocal(LocalRole.MEMBER, caller) : Optional.<Rejection>empty())
                .map(why -> new Rejection(why.reason(), RefusalTexts.ofCreator(channel, caller.identity(), why)));
    }

    @Override
    public Optional<Rejection> checkChannel(ChannelId channel, String resource, SignedData caller) {
        resources.add(resource);
        return caller.identity().toStringUtf8().equals(stranger)
                ? Optional.of(new Rejection("not-a-reader", stranger + " is no reader"))
                : Optional.empty();
    }

    @Override
    public Optional<Instant> expiry(ChannelId channel, SignedData caller) {
        return Optional.of(Instant.MAX);
    }
}
