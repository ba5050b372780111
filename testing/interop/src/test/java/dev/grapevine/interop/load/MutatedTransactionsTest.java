package dev.grapevine.interop.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.interop.lab.CouchDb;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.Figures;
import dev.grapevine.interop.lab.HandmadeOrderer;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Test;

/**
 * A Go peer and our node have blocks from one ordering node that checks nothing, and come to the same verdict about each transaction.
 * There are {@code -Dinterop.mutations} of them, and {@code -Dinterop.couchdb=true} gives both peers CouchDB.
 */
@FabricScenario
class MutatedTransactionsTest {
    private static final int MUTATIONS = Integer.getInteger("interop.mutations", 3000);
    private static final int IN_BLOCK = 250;
    /** Each block begins with some that are not mutated: peers look for the channel in the first one. */
    private static final int GOOD = 20;

    private static final int DISPUTED = 50;
    private static final boolean COUCHDB = Boolean.getBoolean("interop.couchdb");

    private static final Duration SOON = Duration.ofMinutes(3);

    @Test
    void haveTheSameVerdictEverywhere() throws IOException {
        Map<String, String> environment = Map.of(
                "CORE_PEER_GOSSIP_USELEADERELECTION", "false",
                "CORE_PEER_GOSSIP_ORGLEADER", "true",
                "CORE_PEER_GOSSIP_STATE_ENABLED", "false",
                "CORE_PEER_GOSSIP_PVTDATA_PULLRETRYTHRESHOLD", "0s",
                "CORE_PEER_GOSSIP_PVTDATA_RECONCILIATIONENABLED", "false",
                "FABRIC_LOGGING_SPEC", "fatal",
                "LAB_ORDERING", "raft");
        try (FabricNetwork network = FabricNetwork.start("mutations", environment)) {
            network.ordering().stop("orderer");
            network.peer1().stop();
            network.peer0OfOrg2().stop();
            try (HandmadeOrderer orderer = HandmadeOrderer.start(network, 17050);
                    CouchDb couchDb = COUCHDB ? new CouchDb(network.folder()) : null) {
                Map<String, String> settings = new HashMap<>();
                if (COUCHDB) {
                    settings.putAll(couchDb.variables());
                    // A Go peer's commit hash depends on what its state cache happens to hold, which no other peer can
                    // know.
                    settings.put("CORE_LEDGER_STATE_COUCHDBCONFIG_CACHESIZE", "0");
                    network.peer0().wipe();
                    network.peer0().start(settings);
                }
                network.joinGrapevine(settings);
                FollowedChannel channel = new FollowedChannel(
                        network.peer0(),
                        List.of(network.grapevine()),
                        network.folder().resolve("different"),
                        COUCHDB ? StateDatabase.COUCHDB : StateDatabase.LEVELDB);
                Random random = Seed.of("mutated transactions");
                Members members = Members.of(network);
                RandomTransactions good = new RandomTransactions(members, channel.state(), random);
                orderer.order(
                        good.definitions().stream().map(Envelope::toByteString).toList());
                follow(channel, orderer.height());
                MutatedTransactions mutated = new MutatedTransactions(network, members, channel.state(), random);
                if (COUCHDB) {
                    good.keepToUsualKeys();
                    mutated.keepToUsualKeys();
                }
                for (int done = 0; done < MUTATIONS; done += IN_BLOCK) {
                    List<ByteString> entries = new ArrayList<>();
                    for (int left = GOOD; left > 0; left--) {
                        entries.add(good.next().toByteString());
                    }
                    for (int left = DISPUTED; left > 0; left--) {
                        entries.add(mutated.disputed());
                    }
                    entries.addAll(mutated.next(IN_BLOCK));
                    // The peers validate one block while the next one is made.
                    follow(channel, orderer.height() - 1);
                    assertThat(channel.differences()).isEmpty();
                    orderer.order(entries);
                }
                follow(channel, orderer.height());
                Figures.note("mutated transactions: codes", channel.codes().toString());
                assertThat(channel.differences()).isEmpty();
                assertThat(channel.codes())
                        .containsKeys(
                                TxValidationCode.VALID,
                                TxValidationCode.BAD_CREATOR_SIGNATURE,
                                TxValidationCode.ENDORSEMENT_POLICY_FAILURE);
            }
        }
    }

    private static void follow(FollowedChannel channel, long height) {
        Await.until(SOON, "both peers have " + height + " blocks", () -> {
            channel.follow();
            return channel.height() >= height;
        });
    }
}
