package dev.grapevine.replication.privdata;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.MemoryBudget;
import dev.grapevine.base.memory.SharedBytes;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.gossipservice.privdata.ChannelMembers;
import dev.grapevine.gossipservice.privdata.Copies;
import dev.grapevine.ledger.privatedata.Kept;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.RecordingMeters;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.metrics.RejectionLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.PrivateDataMessage;
import org.hyperledger.fabric.protos.gossip.PrivatePayload;
import org.hyperledger.fabric.protos.gossip.PvtDataDigest;
import org.hyperledger.fabric.protos.gossip.PvtDataElement;
import org.hyperledger.fabric.protos.gossip.RemotePvtDataRequest;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How a peer of Org1 answers others about private data. */
class PrivateDataExchangeTest {
    private static final ChannelId CHANNEL = new ChannelId("lab");
    private static final MspId ORG1 = new MspId("Org1MSP");
    private static final MspId ORG2 = new MspId("Org2MSP");
    private static final MspId ORG3 = new MspId("Org3MSP");
    private static final SignaturePolicyEnvelope MEMBERS = SignaturePolicy.outOf(
            1,
            List.of(
                    SignaturePolicy.role(ORG1.name(), MSPRoleType.MEMBER),
                    SignaturePolicy.role(ORG2.name(), MSPRoleType.MEMBER)));
    private static final Policy ORG1_AND_ORG2 = SignaturePolicy.compile(MEMBERS).value();
    private static final PrivatePayload SET = PrivatePayload.newBuilder()
            .setCollectionName("collA")
            .setNamespace("basic")
            .setTxId("tx1")
            .setPrivateRwset(ByteString.copyFromUtf8("a set"))
            .setPrivateSimHeight(7)
            .build();
    private static final PvtDataDigest DIGEST = PvtDataDigest.newBuilder()
            .setTxId("tx1")
            .setNamespace("basic")
            .setCollection("collA")
            .setBlockSeq(7)
            .build();

    private final SigningIdentity endorser = ModelledCrypto.identity(ORG2, "endorser");
    private final VirtualTime time = new VirtualTime(1);
    private final VirtualTime.Node loop = time.newNode();
    private final RecordingMeters meters = new RecordingMeters();
    private final Disk disk = new Disk();
    private final Channel channel = new Channel();
    private final PrivateDataExchange exchange = new PrivateDataExchange(
            new PrivateDataContext(
                    CHANNEL,
                    loop,
                    loop,
                    new ModelledCrypto(ORG1).join(CHANNEL, ORG1, ORG2, ORG3),
                    new SharedBytes(MemoryBudget.AMPLE),
                    meters,
                    new RejectionLog(loop, meters)),
            SettingValues.DEFAULTS,
            disk,
            channel);

    /** Takes a millisecond for everything, and says what a test wants. */
    private final class Disk extends ModelLedger {
        final List<PrivatePayload> kept = new ArrayList<>();

        @Nullable
        Verdict<Kept> verdict = Verdict.accepted(new Kept(true, ORG1_AND_ORG2, 0, 1));

        List<PvtDataElement> found = List.of();
        int lookups;

        Disk() {
            super(new ModelChain(), ORG1, PrivateDataExchangeTest.this.loop);
        }

        @Override
        public void keep(
                PrivateWriteSet set, ByteString sender, BiConsumer<@Nullable Verdict<Kept>, @Nullable Throwable> done) {
            kept.add(set.toPayload());
            loop.schedule(
                    Duration.ofMillis(1),
                    () -> done.accept(verdict, verdict == null ? new IllegalStateException("full") : null));
        }

        @Override
        public List<PvtDataElement> find(List<PvtDataDigest> wanted, Predicate<Policy> mayHave, long maxBytes) {
            lookups += wanted.size();
            return mayHave.test(ORG1_AND_ORG2) ? found : List.of();
        }
    }

    /** The other peers, each of which acknowledges what it is given after ten milliseconds, or never. */
    private final class Channel implements ChannelMembers {
        final List<Member> members = new ArrayList<>();
        final List<String> given = new ArrayList<>();
        final List<GossipMessage> messages = new ArrayList<>();
        final List<String> withdrawn = new ArrayList<>();
        boolean silent;

        Channel with(MspId organisation, String name, boolean extended) {
            SigningIdentity identity = ModelledCrypto.identity(organisation, name);
            members.add(new Member(new RemotePeer(name, identity.pkiId()), identity.serialized(), extended, 1));
            return this;
        }

        @Override
        public List<Member> all() {
            return members;
        }

        @Override
        public ByteString self() {
            return ModelledCrypto.identity(ORG1, "us").serialized();
        }

        @Override
        public Optional<ByteString> identity(PkiId peer) {
            return Optional.empty();
        }

        @Override
        public void send(SignedGossipMessage message, RemotePeer receiver) {
            messages.add(message.message());
        }

        @Override
        public void withdraw(SignedGossipMessage message, RemotePeer receiver) {
            withdrawn.add(receiver.endpoint());
        }

        @Override
        public void push(
                SignedGossipMessage message, List<RemotePeer> receivers, Duration patience, Consumer<Copies> done) {
            messages.add(message.message());
            receivers.forEach(receiver -> given.add(receiver.endpoint()));
            loop.schedule(
                    silent ? patience : Duration.ofMillis(10),
                    () -> done.accept(silent ? new Copies(0, "its disk is full") : new Copies(receivers.size(), "")));
        }
    }

    private static GossipMessage.Builder message() {
        return GossipMessage.newBuilder()
                .setNonce(5)
                .setChannel(CHANNEL.bytes())
                .setTag(GossipMessage.Tag.CHAN_ONLY);
    }

    private Received push(PrivatePayload set) {
        return receive(message().setPrivateData(PrivateDataMessage.newBuilder().setPayload(set)), endorser);
    }

    private Received receive(GossipMessage.Builder message, SigningIdentity sender) {
        Received received = new Received(message.build(), sender);
        loop.execute(() -> exchange.handle(received));
        time.runFor(Duration.ofMillis(100));
        assertThat(received.held).isZero();
        return received;
    }

    @Test
    @Tag("private-data-pushes")
    void aPushIsAcknowledgedOnceItIsStored() {
        assertThat(push(SET).acknowledgements).containsExactly("");
        assertThat(disk.kept).containsExactly(SET);
    }

    @Test
    @Tag("private-data-pushes")
    void aPushWithoutASetGetsNoAnswer() {
        assertThat(push(PrivatePayload.getDefaultInstance()).acknowledgements).isEmpty();
        assertThat(receive(message().setPrivateData(PrivateDataMessage.getDefaultInstance()), endorser)
                        .acknowledgements)
                .isEmpty();

        assertThat(meters.value("privdata_refused", "empty")).isEqualTo(2);
        assertThat(disk.kept).isEmpty();
    }

    @Test
    @Tag("private-data-pushes")
    void whatIsNotStoredIsRefusedOnce() {
        assertThat(push(SET.toBuilder().clearTxId().build()).acknowledgements)
                .singleElement()
                .asString()
                .isNotEmpty();

        disk.verdict = Verdict.rejected("transient-store-full", "too much");
        assertThat(push(SET).acknowledgements).singleElement().asString().contains("too much");

        disk.verdict = null;
        assertThat(push(SET).acknowledgements).singleElement().asString().isNotEmpty();
        assertThat(meters.value("privdata_refused")).isEqualTo(3);
    }

    @Test
    void aRequestIsAnsweredWithItsNonceAndOnlyWithWhatItsSenderMayHave() {
        disk.found = List.of(PvtDataElement.newBuilder()
                .setDigest(DIGEST)
                .addPayload(SET.getPrivateRwset())
                .build());
        GossipMessage.Builder request =
                message().setPrivateReq(RemotePvtDataRequest.newBuilder().addDigests(DIGEST));

        assertThat(receive(request, endorser).answers).singleElement().satisfies(answer -> {
            assertThat(answer.getNonce()).isEqualTo(5);
            assertThat(answer.getTag()).isEqualTo(GossipMessage.Tag.CHAN_ONLY);
            assertThat(answer.getChannel()).isEqualTo(CHANNEL.bytes());
            assertThat(answer.getPrivateRes().getElementsList()).isEqualTo(disk.found);
        });
        assertThat(receive(request, ModelledCrypto.identity(ORG3, "stranger")).answers)
                .singleElement()
                .satisfies(answer ->
                        assertThat(answer.getPrivateRes().getElementsList()).isEmpty());
    }

    @Test
    void aLargeRequestCountsAgainstItsLinkUntilItsFirstDigestsAreLookedUp() {
        Received request = new Received(
                message()
                        .setPrivateReq(
                                RemotePvtDataRequest.newBuilder().addAllDigests(Collections.nCopies(60_000, DIGEST)))
                        .build(),
                endorser);

        exchange.handle(request);
        assertThat(request.held).isEqualTo(1);
        time.runFor(Duration.ofSeconds(1));

        assertThat(request.held).isZero();
        assertThat(request.answers).hasSize(1);
        assertThat(disk.lookups).isEqualTo(50_000);
    }

    @Test
    void largeRequestsAreLookedUpOneAtATimeAndTheOthersGetNothing() {
        GossipMessage large = message()
                .setPrivateReq(RemotePvtDataRequest.newBuilder().addAllDigests(Collections.nCopies(60_000, DIGEST)))
                .build();
        Received second = new Received(large, endorser);

        exchange.handle(new Received(large, endorser));
        exchange.handle(second);
        assertThat(second.held).isZero();
        time.runFor(Duration.ofSeconds(1));
        assertThat(second.answers).hasSize(1);
        assertThat(disk.lookups).isEqualTo(50_000);

        exchange.handle(new Received(large, endorser));
        time.runFor(Duration.ofSeconds(1));
        assertThat(disk.lookups).isEqualTo(100_000);
    }

    /** Go peers never ask for such a set: the endorser would have chosen one of them if we were not here. */
    @Test
    void aSetThatExpiresSoonIsPassedOnToTheGoPeersThatMayHaveIt() {
        channel.with(ORG1, "go1", false)
                .with(ORG1, "grapevine", true)
                .with(ORG2, "go2", false)
                .with(ORG2, "endorser", false)
                .with(ORG3, "outsider", false);
        disk.verdict = Verdict.accepted(new Kept(true, ORG1_AND_ORG2, 3, 1));

        assertThat(push(SET).acknowledgements).containsExactly("");

        assertThat(channel.given).containsExactlyInAnyOrder("go1", "go2");
        assertThat(channel.messages).singleElement().satisfies(message -> {
            assertThat(message.getPrivateData().getPayload()).isEqualTo(SET);
            assertThat(message.getTag()).isEqualTo(GossipMessage.Tag.CHAN_ONLY);
            assertThat(message.getNonce()).isNotEqualTo(5);
        });
    }

    @Test
    void aSetIsNotPassedOnToAMemberThatTheEndorserKnowsToBeRemoved() {
        channel.with(ORG1, "go1", false).with(ORG2, "go2", false);
        disk.verdict = Verdict.accepted(new Kept(true, ORG1_AND_ORG2, 3, 1));
        PrivatePayload.Builder set = SET.toBuilder();
        set.getCollectionConfigsBuilder()
                .addConfigBuilder()
                .getStaticCollectionConfigBuilder()
                .setName("collA")
                .getMemberOrgsPolicyBuilder()
                .setSignaturePolicy(
                        SignaturePolicy.outOf(1, List.of(SignaturePolicy.role(ORG1.name(), MSPRoleType.MEMBER))));

        push(set.build());

        assertThat(channel.given).containsExactly("go1");
    }

    @Test
    void theEndorserDoesNotWaitLongForThoseThatItIsPassedOnTo() {
        channel.with(ORG1, "dead", false).silent = true;
        disk.verdict = Verdict.accepted(new Kept(true, ORG1_AND_ORG2, 3, 1));

        Received pushed = push(SET);
        assertThat(pushed.acknowledgements).isEmpty();
        time.runFor(Duration.ofSeconds(1));
        assertThat(pushed.acknowledgements).containsExactly("");
        time.runFor(Duration.ofSeconds(5));
        assertThat(channel.withdrawn).isEmpty();
    }

    @Test
    void anEndorsementThatLacksCopiesNamesTheReceiversReason() {
        channel.with(ORG2, "full", true).silent = true;
        StaticCollectionConfig.Builder collection = StaticCollectionConfig.newBuilder()
                .setName("collA")
                .setRequiredPeerCount(1)
                .setMaximumPeerCount(1);
        collection.getMemberOrgsPolicyBuilder().setSignaturePolicy(MEMBERS);
        PrivatePayload.Builder set = SET.toBuilder();
        set.getCollectionConfigsBuilder().addConfigBuilder().setStaticCollectionConfig(collection);
        List<Rejection> refusals = new ArrayList<>();

        loop.execute(() ->
                exchange.endorsed(List.of(PrivateWriteSet.of(set.build())), fault -> fault.ifPresent(refusals::add)));
        time.runFor(Duration.ofSeconds(5));

        assertThat(refusals).singleElement().asString().endsWith("but only 0 can (its disk is full)");
        assertThat(channel.withdrawn).containsExactly("full");
    }

    @Test
    void nothingElseIsPassedOn() {
        channel.with(ORG1, "go1", false).with(ORG2, "go2", false);
        for (Kept kept : List.of(
                new Kept(true, ORG1_AND_ORG2, 0, 1),
                new Kept(true, ORG1_AND_ORG2, 1_000_000, 1),
                new Kept(false, ORG1_AND_ORG2, 3, 1),
                new Kept(true, ORG1_AND_ORG2, 3, 3))) {
            disk.verdict = Verdict.accepted(kept);
            assertThat(push(SET).acknowledgements).containsExactly("");
        }

        assertThat(channel.given).isEmpty();
    }
}
