package dev.grapevine.simulation;

import static dev.grapevine.simulation.Scenario.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.settings.StateTransferKeys;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.comm.memory.Frame;
import dev.grapevine.crypto.BlockVerdict;
import dev.grapevine.crypto.MessageCrypto;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.gossipservice.replication.ChannelSettings;
import dev.grapevine.gossipservice.replication.ChannelTrust;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.gossip.GossipMessage.ContentCase;
import org.junit.jupiter.api.Test;

/**
 * The cost of a block for the peers that it passes: one verification each, however it comes, and nobody builds the message of a
 * pushed one anew.
 */
class BlockCostTest {
    private static final int PEERS = 12;
    private static final int BLOCKS = 40;

    private final ChannelId channel = new ChannelId("simulated");
    private final CountingCredentials credentials =
            new CountingCredentials(new ModelledCredentials(Map.of(ORG1, SimulatedAddresses.anchors(ORG1))));
    private final Map<Long, Set<ByteString>> frames = new TreeMap<>();
    private int pushes;
    private int transferred;

    /**
     * Blocks reach all peers.
     *
     * @param adjust says what kind of peers they are
     * @param loss fraction of the frames that get lost meanwhile
     */
    private void spread(UnaryOperator<SettingValues> adjust, double loss) {
        ModelledChain chain = new ModelledChain(channel);
        SimulatedNetwork network =
                new SimulatedNetwork(new VirtualTime(8), channel, chain.configuration(), credentials);
        network.observe(this::see);
        network.addPeers(ORG1, PEERS, adjust);
        assertThat(network.runUntil(
                        () -> network.isComplete() && network.leaders().size() == 1, Duration.ofMinutes(2)))
                .isTrue();
        // those who took the lead at the same moment have given way by then
        network.run(Duration.ofSeconds(20));
        network.lose(loss);
        for (int number = 0; number < BLOCKS; number++) {
            network.order(chain.transaction(ByteString.copyFrom(new byte[500])));
            network.run(Duration.ofSeconds(1));
        }
        network.lose(0);
        assertThat(network.runUntil(network::allHaveEverything, Duration.ofMinutes(1)))
                .isTrue();
    }

    /** In memory a frame arrives as the object that was sent, so the same bytes built twice are two objects. */
    private void see(ByteString frame) {
        try {
            SignedGossipMessage message = Frame.parse(frame);
            if (message.type() == ContentCase.DATA_MSG) {
                pushes++;
                frames.computeIfAbsent(
                                message.message().getDataMsg().getPayload().getSeqNum(),
                                number -> Collections.newSetFromMap(new IdentityHashMap<>()))
                        .add(frame);
            } else if (message.type() == ContentCase.STATE_RESPONSE) {
                transferred += message.message().getStateResponse().getPayloadsCount();
            }
        } catch (MalformedMessageException e) {
            throw new IllegalStateException("a peer sent what is no message", e);
        }
    }

    private void assertVerifiedOnceByEach() {
        assertThat(credentials.verifications()).hasSize(PEERS);
        for (Map<Long, Integer> counts : credentials.verifications()) {
            assertThat(counts.values()).as("blocks %s", counts).hasSize(BLOCKS).containsOnly(1);
        }
    }

    private static SettingValues pushingOnly(SettingValues settings) {
        return settings.with(StateTransferKeys.CHANNEL_SIZE, 0).with(ExtensionKeys.EXTENSIONS, false);
    }

    @Test
    void eachBlockIsSentOnceToEachPeer() {
        spread(settings -> settings, 0);

        assertThat(pushes).isEqualTo((PEERS - 1) * BLOCKS);
        assertThat(transferred).isZero();
        assertVerifiedOnceByEach();
    }

    @Test
    void eachPeerVerifiesEachBlockOnceHoweverManyCopiesArrive() {
        spread(BlockCostTest::pushingOnly, 0);

        assertThat(pushes).isGreaterThan(2 * PEERS * BLOCKS);
        assertVerifiedOnceByEach();
    }

    @Test
    void eachPeerVerifiesEachBlockOnceThoughStateTransferBringsWhatGossipBringsToo() {
        spread(settings -> settings.with(ExtensionKeys.EXTENSIONS, false), 0.2);

        assertThat(pushes).isGreaterThan(PEERS * BLOCKS);
        assertThat(transferred).isGreaterThan(BLOCKS / 4);
        assertVerifiedOnceByEach();
    }

    @Test
    void aPushedBlockIsPassedOnInTheVeryBytesItCameIn() {
        spread(BlockCostTest::pushingOnly, 0);

        assertThat(frames).hasSize(BLOCKS);
        assertThat(frames.values()).allSatisfy(same -> assertThat(same).hasSize(1));
    }

    /** Counts how often each node verifies each block. */
    static final class CountingCredentials implements Credentials {
        private final Credentials real;
        private final List<Map<Long, Integer>> nodes = new ArrayList<>();

        CountingCredentials(Credentials real) {
            this.real = real;
        }

        /** For each node, how often it has verified the block of each number. */
        List<Map<Long, Integer>> verifications() {
            return nodes;
        }

        @Override
        public SigningIdentity identity(MspId organisation, int number) {
            return real.identity(organisation, number);
        }

        @Override
        public ChannelTrust newTrust(MspId organisation) {
            Map<Long, Integer> counts = new TreeMap<>();
            nodes.add(counts);
            ChannelTrust trust = real.newTrust(organisation);
            return new CountingTrust(trust, new CountingCrypto(trust.crypto(), counts));
        }

        private record CountingTrust(ChannelTrust real, MessageCrypto crypto) implements ChannelTrust {
            @Override
            public Verdict<ChannelSettings> open(ChannelId channel, ByteString configBlock) {
                return real.open(channel, configBlock);
            }

            @Override
            public Verdict<ChannelSettings> succeed(VerifiedBlock configBlock) {
                return real.succeed(configBlock);
            }

            @Override
            public void close(ChannelId channel) {
                real.close(channel);
            }
        }

        private record CountingCrypto(MessageCrypto real, Map<Long, Integer> counts) implements MessageCrypto {
            @Override
            public Verdict<ValidIdentity> validate(ByteString identity) {
                return real.validate(identity);
            }

            @Override
            public Optional<MspId> organisationOf(ByteString identity) {
                return real.organisationOf(identity);
            }

            @Override
            public boolean verify(ByteString identity, ByteString signature, ByteString payload) {
                return real.verify(identity, signature, payload);
            }

            @Override
            public boolean verifyByChannel(
                    ChannelId channel, ByteString identity, ByteString signature, ByteString payload) {
                return real.verifyByChannel(channel, identity, signature, payload);
            }

            @Override
            public Verdict<Boolean> verifyHeader(ChannelId channel, ByteString block) {
                return real.verifyHeader(channel, block);
            }

            @Override
            public BlockVerdict verifyBlock(ChannelId channel, long number, ByteString block) {
                counts.merge(number, 1, Integer::sum);
                return real.verifyBlock(channel, number, block);
            }
        }
    }
}
