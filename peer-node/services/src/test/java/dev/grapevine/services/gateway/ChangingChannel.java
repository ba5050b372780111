package dev.grapevine.services.gateway;

import static dev.grapevine.ledger.HandmadeChannel.ADMIN1;
import static dev.grapevine.ledger.HandmadeChannel.ADMIN2;
import static dev.grapevine.ledger.HandmadeChannel.CLIENT;
import static dev.grapevine.ledger.HandmadeChannel.NAME;
import static dev.grapevine.ledger.HandmadeChannel.ORDERER;
import static dev.grapevine.ledger.HandmadeChannel.PEER1;
import static dev.grapevine.ledger.HandmadeChannel.PEER2;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.NetworkTrust;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.generate.ConfigChange;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.chain.TestChain;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import dev.grapevine.ledger.lifecycle.Operation;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.node.Await;
import dev.grapevine.proto.Meters;
import dev.grapevine.services.ScriptedPeer;
import dev.grapevine.services.ServedChannel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.Envelope;

/** A real ledger of the {@link HandmadeChannel}, which a test extends, rolls back and joins again. */
final class ChangingChannel implements AutoCloseable {
    private static final SignatureProvider PROVIDER = SignatureProvider.fastest();
    private static final ValidationSettings VALIDATION =
            new ValidationSettings(StateDatabase.LEVELDB, PROVIDER, ForkJoinPool.commonPool());
    private static final Block GENESIS = HandmadeChannel.genesisOf(NAME);

    /** The configuration in force after each block. */
    private final List<ChannelConfig> configs =
            new ArrayList<>(List.of(ChannelConfig.ofBlock(GENESIS, PROVIDER).value()));

    private final NetworkTrust trust =
            new NetworkTrust(config().msps().msp(PEER1.mspId()).orElseThrow());
    private final EventLoop loop = new EventLoop("loop", Runnable::run, Throwable::printStackTrace);
    private final TestChain chain = new TestChain(NAME);
    private final LedgerDirectory directory;
    private ServedChannel served;
    private int nonces;

    ChangingChannel(Path folder) throws IOException {
        directory = LedgerDirectory.open(folder, Meters.NONE);
        directory.create(NAME, GENESIS.toByteString());
        served = open();
    }

    private ServedChannel open() {
        RocksLedger ledger = directory.open(NAME, loop, VALIDATION);
        awaitHeight(ledger, new CompletableFuture<>());
        Await.until(
                "the state is computed",
                () -> !ledger.conditions().rule(Operation.ENDORSE).refuses());
        trust.apply(NAME, config(), 0);
        return new ServedChannel(ledger, Runnable::run, trust, new ScriptedPeer());
    }

    ServedChannel served() {
        return served;
    }

    int height() {
        return configs.size();
    }

    private ChannelConfig config() {
        return configs.get(configs.size() - 1);
    }

    /** Commits a block with one transaction that both organisations have endorsed. */
    void commit(String chaincode, ChaincodeChanges changes) {
        ByteString nonce = Sha256.of(ByteString.copyFromUtf8("nonce " + nonces++));
        append(
                new TransactionDraft(NAME, chaincode, CLIENT, nonce, ChaincodeChanges.together(changes))
                        .endorsedBy(List.of(PEER1, PEER2)),
                config());
    }

    /** Commits a configuration with a changed application section. */
    void configure(Consumer<ConfigGroup.Builder> change) {
        ConfigGroup root = config().message().getChannelGroup();
        ConfigGroup.Builder application = root.getGroupsOrThrow("Application").toBuilder();
        change.accept(application);
        ConfigChange update = ConfigChange.between(
                config(),
                root.toBuilder().putGroups("Application", application.build()).build());
        append(
                update.transaction(ORDERER, List.of(ADMIN1, ADMIN2)),
                config().next(update.resultOf(update.signedBy(List.of(ADMIN1, ADMIN2))))
                        .value());
    }

    private void append(Envelope transaction, ChannelConfig next) {
        int number = height();
        ByteString previous =
                BlockHash.ofHeader(served.block(number - 1).join().orElseThrow().getHeader());
        configs.add(next);
        CompletableFuture<Boolean> settled = new CompletableFuture<>();
        served.ledger().append(chain.of(number, previous, transaction.toByteString()), failure -> {
            if (failure != null) {
                settled.completeExceptionally(failure);
            }
        });
        awaitHeight(served.ledger(), settled);
        trust.apply(NAME, next, 0);
        Block stored = served.block(number).join().orElseThrow();
        assertThat(stored.getMetadata()
                        .getMetadata(BlockMetadataIndex.TRANSACTIONS_FILTER_VALUE)
                        .toByteArray())
                .as("the validation codes")
                .containsExactly(0);
    }

    private void awaitHeight(RocksLedger ledger, CompletableFuture<Boolean> settled) {
        int height = height();
        Runnable check = () -> {
            if (ledger.settledHeight() == height) {
                settled.complete(true);
            }
        };
        Runnable unsubscribe = ledger.onChange(check);
        check.run();
        settled.join();
        unsubscribe.run();
    }

    /** Keeps only so many blocks. With all of them, the state is merely computed again. */
    void rollBack(int height) {
        served.ledger().close();
        directory.truncate(NAME, height, VALIDATION);
        configs.subList(height, height()).clear();
        served = open();
    }

    /** Deletes the ledger, and joins with the genesis block. */
    void joinAgain() throws IOException {
        served.ledger().close();
        trust.leave(NAME);
        directory.remove(NAME);
        directory.create(NAME, GENESIS.toByteString());
        configs.subList(1, height()).clear();
        served = open();
    }

    @Override
    public void close() {
        served.ledger().close();
        directory.close();
        loop.close();
    }
}
