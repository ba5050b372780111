package dev.grapevine.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.crypto.MessageCrypto;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.gossipservice.replication.ChannelSettings;
import dev.grapevine.gossipservice.replication.ChannelTrust;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** The lines in Fabric's words are logged when their event happens, and not before. Only this module has both the simulator and Logback. */
class FabricLogLinesTest {
    private static final MspId ORG1 = new MspId("Org1MSP");
    private static final Logger PROJECT = (Logger) LoggerFactory.getLogger("dev.grapevine");
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final ModelledNetwork modelled = new ModelledNetwork(1, ORG1);
    private final SimulatedNetwork network = modelled.network();

    @BeforeEach
    void captureLog() {
        log.start();
        PROJECT.addAppender(log);
        PROJECT.setAdditive(false);
        PROJECT.setLevel(Level.INFO);
    }

    @AfterEach
    void releaseLog() {
        PROJECT.detachAppender(log);
        PROJECT.setAdditive(true);
        PROJECT.setLevel(null);
    }

    @Test
    void anElectedLeaderDetectsCensorship() {
        network.addPeers(ORG1, 1);
        network.run(MINUTE);
        assertThat(lines("Elected as a leader, starting delivery service for channel simulated"))
                .hasSize(1);
        assertThat(lines("Creating a BFT (byzantine fault tolerant) BlockDeliverer"))
                .hasSize(1);
        assertThat(lines("Block censorship detected")).isEmpty();

        network.ordering().withhold(network.leaders().get(0).address(), true);
        modelled.order(1, 100);
        network.run(MINUTE);

        assertThat(lines("Block censorship detected")).hasSize(1);
        assertThat(lines("BlockDeliverer")).hasSize(1);
    }

    @Test
    void aStaticLeaderWithTheSimplePolicyOutlastsTheThreshold() {
        List<SimulatedPeer> peers = network.addPeers(
                ORG1,
                1,
                settings -> settings.with(DeliveryKeys.RECONNECT_TOTAL_TIME_THRESHOLD, Duration.ofSeconds(30))
                        .with(DeliveryKeys.BLOCK_GOSSIP_ENABLED, true)
                        .with(DeliveryKeys.POLICY, "simple")
                        .with(ElectionKeys.USE_LEADER_ELECTION, false)
                        .with(ElectionKeys.ORG_LEADER, true));
        network.run(MINUTE);
        assertThat(lines("Creating a CFT (crash fault tolerant) BlockDeliverer"))
                .hasSize(1);
        assertThat(lines("Elected as a leader")).isEmpty();

        String ignoring = "peer is a static leader, ignoring peer.deliveryclient.reconnectTotalTimeThreshold";
        network.cutOffFromOrdering(peers);
        network.run(Duration.ofSeconds(10));
        assertThat(lines(ignoring)).isEmpty();
        network.run(MINUTE);
        assertThat(lines(ignoring)).isNotEmpty();
    }

    @Test
    void deadPeersAreRemovedExceptForTheBootstrapPeer() {
        List<SimulatedPeer> peers = network.addPeers(ORG1, 3);
        network.run(MINUTE);
        assertThat(lines("Membership view has changed. peers went online")).isNotEmpty();

        peers.get(0).crash();
        peers.get(1).crash();
        network.run(MINUTE);
        assertThat(lines("Membership view has changed. peers went offline")).isNotEmpty();
        assertThat(lines("Removing member")).isEmpty();

        network.run(Duration.ofMinutes(20));
        assertThat(lines("Removing member: Endpoint: "))
                .singleElement()
                .asString()
                .contains(peers.get(1).address());
        assertThat(lines("Do not remove bootstrap or anchor peer endpoint "
                        + peers.get(0).address() + " from membership"))
                .hasSize(1);
    }

    @Test
    void aNewlyAddedOrganisationIsWarnedOnceOfItsAbsenceAndOnlyItsRemovalIsAnError() {
        ModelledChain chain = new ModelledChain(new ChannelId("simulated"));
        SimulatedNetwork growing = new SimulatedNetwork(
                new VirtualTime(1), new ChannelId("simulated"), chain.configuration(), listedOnlyIn(3));
        growing.addPeers(ORG1, 1);
        for (int block = 1; block <= 3; block++) {
            growing.order(chain.configuration());
        }
        growing.run(MINUTE);
        assertThat(lines("Applied channel configuration")).hasSize(4);
        assertThat(lines("organisation is not in the channel")).hasSize(1);
        assertThat(log.list).noneMatch(event -> event.getLevel().equals(Level.ERROR));

        growing.order(chain.configuration());
        growing.run(MINUTE);
        assertThat(log.list)
                .filteredOn(event -> event.getLevel().equals(Level.ERROR))
                .hasSize(1);
    }

    /** Credentials of a channel that lists the organisation in one configuration block only. */
    private static Credentials listedOnlyIn(long block) {
        Credentials usual = new ModelledCredentials(Map.of(ORG1, List.of()));
        return new Credentials() {
            @Override
            public SigningIdentity identity(MspId organisation, int number) {
                return usual.identity(organisation, number);
            }

            @Override
            public ChannelTrust newTrust(MspId organisation) {
                return new ListedOnce(usual.newTrust(organisation), block);
            }
        };
    }

    private record ListedOnce(ChannelTrust usual, long block) implements ChannelTrust {
        private Verdict<ChannelSettings> edit(ChannelSettings read) {
            return Verdict.accepted(new ChannelSettings(
                    read.channel(),
                    read.sequence(),
                    read.block(),
                    read.block() == block ? read.organisations() : Map.of(new MspId("Org2MSP"), List.of()),
                    read.orderers(),
                    read.lyingOrderers(),
                    false,
                    read.tlsRoots()));
        }

        @Override
        public MessageCrypto crypto() {
            return usual.crypto();
        }

        @Override
        public Verdict<ChannelSettings> open(ChannelId channel, ByteString configBlock) {
            return usual.open(channel, configBlock).then(this::edit);
        }

        @Override
        public Verdict<ChannelSettings> succeed(VerifiedBlock configBlock) {
            return usual.succeed(configBlock).then(this::edit);
        }

        @Override
        public void close(ChannelId channel) {
            usual.close(channel);
        }
    }

    private List<String> lines(String text) {
        return log.list.stream()
                .map(ILoggingEvent::getFormattedMessage)
                .filter(line -> line.contains(text))
                .toList();
    }
}
