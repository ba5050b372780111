package dev.grapevine.laboratory.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.laboratory.bench.rig.ChainLoad;
import dev.grapevine.laboratory.bench.rig.LoadChaincode;
import dev.grapevine.laboratory.bench.rig.ThrowawaySigner;
import dev.grapevine.laboratory.bench.rig.ValidChains;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.node.server.Ports;
import io.grpc.CallOptions;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRead;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWriteHash;
import org.hyperledger.fabric.protos.orderer.AtomicBroadcastGrpc;
import org.hyperledger.fabric.protos.orderer.DeliverResponse;
import org.hyperledger.fabric.protos.orderer.SeekInfo;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChainGeneratorTest {
    private static ValidChains chains;

    @BeforeAll
    static void generateKeys(@TempDir Path directory) throws IOException {
        chains = new ValidChains(directory);
        chains.make(Ports.free(), 1, ChainLoad.NONE);
    }

    @Test
    void eachUpdateReadsTheCurrentVersionOfAKeyFromAnEarlierBlock() {
        ChainLoad load = new ChainLoad(ChainLoad.Pattern.UPDATES, 100, 7, 3, 10, 1);
        Map<String, Height> state = new HashMap<>();

        for (int number = 0; number < 700; number++) {
            Height height = new Height(ChainLoad.FIRST_BLOCK + number / 7, number % 7);
            KVRWSet set = load.changes(number, Optional.empty()).keys().build();
            KVRead read = set.getReads(0);
            if (number >= 7) {
                assertThat(state)
                        .containsEntry(
                                read.getKey(),
                                new Height(
                                        read.getVersion().getBlockNum(),
                                        read.getVersion().getTxNum()));
                assertThat(read.getVersion().getBlockNum()).isLessThan(height.block());
            }
            set.getWritesList().forEach(write -> state.put(write.getKey(), height));
        }

        assertThat(state).hasSize(7 * 3 + 693 * 2);
    }

    @Test
    void oneTransactionInAHundredPurgesAKeyThatExists() {
        ChainLoad load = new ChainLoad(ChainLoad.Pattern.PURGES, 100, 10, 0, 10, 1);
        Set<ByteString> keys = new HashSet<>();

        for (int number = 0; number < 1000; number++) {
            for (KVWriteHash write : load.changes(number, load.privateWrites(number))
                    .hashes(LoadChaincode.COLLECTION)
                    .getHashedWritesList()) {
                assertThat(write.getIsPurge() ? keys.remove(write.getKeyHash()) : keys.add(write.getKeyHash()))
                        .isTrue();
            }
        }

        assertThat(keys).hasSize(1000 - 9);
    }

    @Test
    void signaturesDifferAlthoughNoncesRecur() {
        ThrowawaySigner signer = ThrowawaySigner.of(chains.network().peer(1, 0));

        assertThat(IntStream.range(0, 200)
                        .mapToObj(number -> signer.sign(ByteString.copyFromUtf8("payload " + number))))
                .doesNotHaveDuplicates();
    }

    @Test
    @Tag("full")
    void aPeerThatReconnectsGetsTheSameBlocks() throws IOException {
        TlsFiles tls = new TlsFiles(chains.network().orderer().tlsCa(), null, null);
        try (StreamingOrderer orderer = new StreamingOrderer(chains, new ChainLoad(68, 1, 1, 10), made -> {});
                Connection peer = Connection.open(chains.endpoint().toString(), chains.identity(1), tls)) {
            List<Block> all = read(peer, 1, 70);

            assertThat(read(peer, 64, 70)).isEqualTo(all.subList(63, 69));
            assertThat(read(peer, 66, 70)).isEqualTo(all.subList(65, 69));
            orderer.check();
        }
    }

    private static List<Block> read(Connection peer, int first, int height) {
        SeekInfo.Builder seek = SeekInfo.newBuilder();
        seek.getStartBuilder().getSpecifiedBuilder().setNumber(first);
        Iterator<DeliverResponse> responses = ClientCalls.blockingServerStreamingCall(
                peer.channel(),
                AtomicBroadcastGrpc.getDeliverMethod(),
                CallOptions.DEFAULT.withDeadlineAfter(1, TimeUnit.MINUTES),
                peer.envelope(
                        HeaderType.DELIVER_SEEK_INFO,
                        ValidChains.FIRST.name(),
                        seek.build().toByteString()));
        return IntStream.range(first, height)
                .mapToObj(number -> responses.next().getBlock())
                .toList();
    }
}
