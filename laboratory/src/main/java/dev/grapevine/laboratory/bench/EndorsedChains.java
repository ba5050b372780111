package dev.grapevine.laboratory.bench;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.EndorserClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.generate.BlockSigner;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.LoadChaincode;
import dev.grapevine.laboratory.bench.rig.Peer;
import dev.grapevine.laboratory.bench.rig.RunningOrderer;
import dev.grapevine.laboratory.bench.rig.ValidChains;
import dev.grapevine.ledger.compose.DefinitionChanges;
import dev.grapevine.node.server.Ports;
import dev.grapevine.orderer.DevelopmentOrderer;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;

/**
 * Chains whose transactions the measured peer endorses itself, with a chaincode that it runs; the second organisation's signature is added here.
 * The ordering node runs only when asked for, so that the peer gets all blocks at once, and endorsing and committing are measured apart.
 */
final class EndorsedChains implements AutoCloseable {
    private final ValidChains network;
    private final Peer peer;
    private final SigningIdentity secondEndorser;
    private final BlockSigner signer;
    private final Map<ChannelId, List<Block>> chains = new LinkedHashMap<>();
    private final LoadChaincode chaincode;

    /** @param network has the keys and the genesis blocks, in a temporary folder; the peer has joined all its channels */
    EndorsedChains(ValidChains network, Peer peer, LoadChaincode.Writes writes) throws IOException {
        this.network = network;
        this.peer = peer;
        this.secondEndorser = network.identity(2);
        this.signer = new BlockSigner(network.orderer());
        network.channels()
                .forEach(channel ->
                        chains.put(channel, new ArrayList<>(List.of(Input.block(network.genesis(channel))))));
        this.chaincode = new LoadChaincode(writes, new Endpoint("localhost", Ports.free()));
    }

    /** Installs the chaincode, and has it approved and committed in every channel. */
    void deploy() throws IOException {
        ApproveChaincodeDefinitionForMyOrgArgs.Builder definition =
                chaincode.definition(List.of(network.network().organisation(1).mspId()), 0, 0).toBuilder();
        chaincode.installOn(peer);
        try (Connection admin = peer.connect("Admin")) {
            commit(admin, "ApproveChaincodeDefinitionForMyOrg", definition.build());
            // The arguments of a commit are those of an approval, without the package.
            commit(admin, "CommitChaincodeDefinition", definition.clearSource().build());
        }
    }

    private void commit(Connection admin, String function, ApproveChaincodeDefinitionForMyOrgArgs definition)
            throws IOException {
        for (ChannelId channel : chains.keySet()) {
            append(
                    channel,
                    List.of(transaction(
                            admin, channel, DefinitionChanges.LIFECYCLE, function, definition.toByteString())));
        }
        awaitCommit();
    }

    /** Has the peer commit all blocks so far. */
    void awaitCommit() throws IOException {
        try (RunningOrderer orderer = order()) {
            while (peer.blocks() < blocks()) {
                Await.looks(2);
            }
        }
    }

    private ByteString transaction(
            Connection client, ChannelId channel, String invoked, String function, ByteString... arguments) {
        return new EndorserClient(client, channel.name())
                .transaction(secondEndorser, invoked, function, arguments)
                .toByteString();
    }

    /**
     * Has the peer endorse so many transactions in each channel, and makes blocks of them.
     *
     * @param clients how many proposals are under way at once
     */
    void endorse(int transactions, int clients) {
        endorse(transactions, clients, number -> "write");
    }

    /** @param function the function of the chaincode that each transaction calls, by the transaction's number */
    void endorse(int transactions, int clients, IntFunction<String> function) {
        ExecutorService threads = Executors.newFixedThreadPool(clients);
        try (Connection user = peer.connect("User1")) {
            Map<ChannelId, List<CompletableFuture<ByteString>>> begun = new LinkedHashMap<>();
            chains.keySet()
                    .forEach(channel -> begun.put(
                            channel,
                            IntStream.range(0, transactions)
                                    .mapToObj(number -> CompletableFuture.supplyAsync(
                                            () -> transaction(
                                                    user, channel, LoadChaincode.NAME, function.apply(number)),
                                            threads))
                                    .toList()));
            begun.forEach((channel, all) -> Lists.partition(all, ValidationSpeed.BLOCK_TRANSACTIONS)
                    .forEach(block -> append(
                            channel, block.stream().map(CompletableFuture::join).toList())));
        } catch (CompletionException e) {
            throw e.getCause() instanceof CommandFailure refusal ? refusal : e;
        } finally {
            threads.shutdownNow();
        }
    }

    /** Has the chaincode read the history of its changed key in the first channel; returns the number of changes. */
    long readHistory(Connection user) {
        long before = chaincode.historyResults();
        transaction(user, ValidChains.FIRST, LoadChaincode.NAME, LoadChaincode.HISTORY);
        return chaincode.historyResults() - before;
    }

    private void append(ChannelId channel, List<ByteString> entries) {
        List<Block> chain = chains.computeIfAbsent(channel, first -> new ArrayList<>());
        chain.add(signer.make(
                chain.size(), BlockHash.ofHeader(chain.get(chain.size() - 1).getHeader()), entries, 0));
    }

    /** The blocks of all channels together. */
    long blocks() {
        return chains.values().stream().mapToLong(List::size).sum();
    }

    /** Starts an ordering node that has all blocks so far. */
    RunningOrderer order() throws IOException {
        Path folder = Files.createTempDirectory(network.folder(), "orderer");
        for (Map.Entry<ChannelId, List<Block>> chain : chains.entrySet()) {
            DevelopmentOrderer.store(folder, chain.getKey(), chain.getValue().iterator());
        }
        return new RunningOrderer(network, folder);
    }

    @Override
    public void close() {
        chaincode.close();
    }
}
