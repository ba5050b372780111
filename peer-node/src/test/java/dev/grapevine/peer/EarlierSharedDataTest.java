package dev.grapevine.peer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.crypto.NetworkTrust;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.data.CounterShares;
import dev.grapevine.data.DataLimits;
import dev.grapevine.data.DataPeers;
import dev.grapevine.data.DataPorts;
import dev.grapevine.data.EntryStore;
import dev.grapevine.data.Reading;
import dev.grapevine.data.Scope;
import dev.grapevine.data.SetRule;
import dev.grapevine.data.SharedEntries;
import dev.grapevine.data.WriteRules;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.node.storage.FileDataStorage;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.RecordedNetwork;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.metrics.RejectionLog;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens the shared data of an earlier version a year after it was recorded, and again a year later. */
class EarlierSharedDataTest {
    @Test
    void opensWholeAndKeepsItsDeletions(@TempDir Path folder) {
        RecordedNetwork.unpack("releases/ad889ee4.zip", folder);
        NodeOptions options = NodeOptions.embedded(
                folder.resolve("node/msp"), new MspId("Org1MSP"), "localhost:7051", folder.resolve("node/data"));
        NetworkTrust trust = new NetworkTrust(options.msp());
        Alone peers = new Alone(trust.validate(options.identity().serialized()).value());

        for (String year : List.of("2028", "2029")) {
            VirtualTime time = new VirtualTime(1, Instant.parse(year + "-01-01T00:00:00Z"));
            VirtualTime.Node node = time.newNode();
            SharedEntries data = new SharedEntries(
                    DataLimits.defaults(),
                    new DataPorts(
                            node,
                            node,
                            peers,
                            new FileDataStorage(options.storage()),
                            WriteRules.NONE,
                            options.identity(),
                            trust,
                            new RejectionLog(node, Meters.NONE),
                            Meters.NONE));
            data.join(Scope.EVERYBODY);
            node.execute(data::start);
            for (Duration wait : List.of(Duration.ofMillis(1), Duration.ofHours(2))) {
                time.runFor(wait);
                assertWhole(data.store(Scope.EVERYBODY).orElseThrow(), node.wallTime());
            }
        }
    }

    private static void assertWhole(EntryStore store, Instant now) {
        assertThat(Reading.latest(store.get("map/towns", "ch"), now)).contains(ByteString.copyFromUtf8("Bern"));
        assertThat(Reading.latest(store.get("map/towns", "de"), now))
                .as("deleted")
                .isEmpty();
        assertThat(Reading.latest(store.get("map/towns", "fair"), now))
                .as("past its TTL")
                .isEmpty();
        assertThat(SetRule.ADDITION_WINS.contains(store.get("set/banned", "a"), now))
                .isTrue();
        assertThat(SetRule.ADDITION_WINS.contains(store.get("set/banned", "b"), now))
                .isFalse();
        assertThat(CounterShares.total(store, "counter/jobs", now)).isEqualTo(7);
        assertThat(Reading.latest(store.get("own/load", ""), now)).contains(ByteString.copyFromUtf8("70"));
    }

    private record Alone(ValidIdentity self) implements DataPeers {
        @Override
        public List<PkiId> in(Scope scope) {
            return List.of();
        }

        @Override
        public List<PkiId> neighbours(Scope scope) {
            return List.of();
        }

        @Override
        public boolean isIn(Scope scope, PkiId peer) {
            return false;
        }

        @Override
        public Optional<PkiId> named(Scope scope, String name) {
            return Optional.empty();
        }

        @Override
        public String name(PkiId peer) {
            return peer.toString();
        }

        @Override
        public String zone(PkiId peer) {
            return "";
        }

        @Override
        public Optional<ValidIdentity> identityOf(PkiId peer) {
            return Optional.of(self).filter(own -> own.pkiId().equals(peer));
        }

        @Override
        public void send(Extension extension, PkiId peer) {
            throw new AssertionError("there is no other member");
        }
    }
}
