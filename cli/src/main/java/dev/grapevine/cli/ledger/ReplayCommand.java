package dev.grapevine.cli.ledger;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.ReleaseOption;
import dev.grapevine.cli.console.ValueText;
import dev.grapevine.crypto.release.FabricRelease;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.DisputedException;
import dev.grapevine.ledger.Replay;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.ledger.pvtstore.ReplayedPrivateData;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.ledger.store.Dispute;
import dev.grapevine.ledger.store.Savepoint;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Validates a chain offline. */
@Command(
        name = "replay",
        description = {
            "Validate a chain offline from its genesis block, as a committing peer does, and print"
                    + " each block's validation codes and commit hash.",
            "If the blocks contain a peer's codes and hashes, differences are reported on stderr,"
                    + " and the exit code is 1.",
            "The command lists the transactions on which Fabric's releases disagree. Without --fabric-release, it stops at the first.",
            "The orderers' signatures are not checked."
        },
        mixinStandardHelpOptions = true)
final class ReplayCommand implements Callable<Integer> {
    private static final ChannelId REPLAYED = new ChannelId("replayed");

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "BLOCKS",
            description =
                    "A directory or zip file with 0.block, 1.block and so on, as served by an orderer or a peer, or a"
                            + " channel's directory in an archive.")
    private Path blocks = Path.of("");

    @Option(
            names = "--snapshot",
            paramLabel = "DIR",
            description = "Write a Fabric snapshot of the last block into this directory.")
    private @Nullable Path snapshot;

    @Option(
            names = "--state-database",
            paramLabel = "leveldb|couchdb",
            description =
                    "The state database of the channel's peers (leveldb). Peers with CouchDB refuse some" + " writes.")
    private StateDatabase database = StateDatabase.LEVELDB;

    @Mixin
    private ReleaseOption release;

    @Option(
            names = "--private-data",
            paramLabel = "FILE",
            description = "Also apply private data from this file, which has one line of JSON per transaction,"
                    + " with block, transaction and data (rwset.TxPvtReadWriteSet in base64). With --json,"
                    + " each block then lists its private changes.")
    private @Nullable Path privateData;

    @Option(
            names = "--json",
            description =
                    "Print a line of JSON for each block: number, codes, commit_hash, and any disputed transactions.")
    private boolean json;

    @Option(names = "--explain", description = "Say why each invalid transaction is invalid.")
    private boolean explain;

    private final Map<TxValidationCode, Integer> counts = new EnumMap<>(TxValidationCode.class);
    private long differences;
    private long disputed;

    @Override
    public Integer call() {
        Optional<ArchiveFiles> archive = ArchiveFiles.in(blocks);
        try (BlockFiles single = archive.isPresent() ? null : new BlockFiles(blocks)) {
            Iterator<Block> files = single != null ? single : archive.orElseThrow();
            String summary = privateData == null ? replay(files) : replay(files, new PrivateDataFile(privateData));
            if (!json) {
                spec.commandLine().getOut().println(summary);
            }
        } catch (DisputedException e) {
            throw new CommandFailure(
                    e.getMessage() + ". Give --fabric-release with the release that has validated the chain");
        } catch (UndecidableException e) {
            throw new CommandFailure(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new CommandFailure("cannot write the state or its snapshot", e);
        }
        return differences == 0 ? 0 : 1;
    }

    private String replay(Iterator<Block> files) throws IOException {
        try (RocksStateStore store = RocksStateStore.temporary(REPLAYED)) {
            Replay replay = replayInto(store);
            replay.run(files, block -> tell(block, () -> line(block)));
            return summary(store.savepoint()) + snapshot(replay);
        }
    }

    private String replay(Iterator<Block> files, PrivateDataFile sets) throws IOException {
        try (ReplayedPrivateData state = new ReplayedPrivateData(REPLAYED)) {
            Replay replay = replayInto(state.store());
            replay.run(files, block -> {
                sets.apply(block, replay.config(), state);
                tell(block, () -> line(block).set("private_data", changes(state.changes(block))));
            });
            differences += sets.unmatched().size();
            sets.unmatched()
                    .forEach(set -> spec.commandLine()
                            .getErr()
                            .println("transaction " + set.place() + ": the private data for collection "
                                    + set.collection().collection().toStringUtf8() + " does not match its hashes"));
            return summary(state.store().savepoint()) + "\n" + state.missing() + " private write sets missing"
                    + snapshot(replay);
        }
    }

    private Replay replayInto(RocksStateStore store) {
        return new Replay(store, database, release.releases(), SignatureProvider.fastest(), ForkJoinPool.commonPool());
    }

    private String snapshot(Replay replay) throws IOException {
        return snapshot == null ? "" : "\nsnapshot " + replay.snapshot(snapshot);
    }

    private static ArrayNode changes(List<ReplayedPrivateData.Change> changes) {
        ArrayNode all = Json.object().arrayNode();
        for (ReplayedPrivateData.Change change : changes) {
            ObjectNode json = all.addObject()
                    .put("chaincode", change.collection().namespace().toStringUtf8())
                    .put("collection", change.collection().collection().toStringUtf8())
                    .put("key_hash", Hex.of(change.keyHash()));
            if (change.value().isEmpty()) {
                json.put(change.exists() ? "missing" : "deleted", true);
            } else {
                ValueText.put(json.put("key", change.key().toStringUtf8()), "value", change.value());
            }
        }
        return all;
    }

    private void tell(ValidatedBlock block, Supplier<ObjectNode> line) {
        List<String> found = ClaimedVerdict.of(block.block()).differences(block);
        differences += found.size();
        found.forEach(difference -> spec.commandLine().getErr().println("block " + block.number() + ": " + difference));
        block.codes()
                .forEach(code -> counts.merge(TxValidationCode.forNumber(Byte.toUnsignedInt(code)), 1, Integer::sum));
        List<Dispute.Difference> disputes =
                block.dispute().map(Dispute::differences).orElse(List.of());
        disputed += disputes.isEmpty() ? 0 : 1;
        if (!json) {
            disputes.forEach(dispute -> spec.commandLine().getOut().println("disputed: " + dispute.text()));
        }
        if (json) {
            ObjectNode content = line.get();
            disputes.forEach(dispute -> content.withArrayProperty("disputed").add(json(dispute)));
            if (explain) {
                ObjectNode reasons = content.putObject("reasons");
                block.reasons().forEach((index, reason) -> reasons.put(index.toString(), reason.text()));
            }
            spec.commandLine().getOut().println(Json.line(content));
        } else if (explain) {
            block.reasons()
                    .forEach((index, reason) -> spec.commandLine()
                            .getOut()
                            .println(block.number() + ":" + index + " " + reason.code() + " " + reason.text()));
        }
    }

    private static ObjectNode json(Dispute.Difference dispute) {
        ObjectNode json = Json.object();
        dispute.transaction().ifPresent(index -> json.put("transaction", index));
        ObjectNode results = json.putObject("results");
        dispute.results().forEach((rules, result) -> results.put(rules.last(), result));
        return json;
    }

    private static ObjectNode line(ValidatedBlock block) {
        ObjectNode line = Json.object().put("number", block.number());
        ArrayNode codes = line.putArray("codes");
        block.codes().forEach(code -> codes.add(Byte.toUnsignedInt(code)));
        return line.put("commit_hash", Hex.of(block.commitHash()));
    }

    private String agreement() {
        return disputed == 0
                ? "no transaction is disputed among Fabric's releases up to v" + FabricRelease.NEWEST
                : "Fabric's releases disagree on " + disputed + (disputed == 1 ? " block" : " blocks")
                        + "; a peer whose release has other results there must join from a later snapshot";
    }

    private String summary(Savepoint end) {
        String codes = counts.entrySet().stream()
                .map(count -> String.format("%7d %s%n", count.getValue(), count.getKey()))
                .collect(Collectors.joining());
        return end.height() + " blocks, " + (differences == 0 ? "no differences" : differences + " differences") + "\n"
                + codes + agreement() + "\ncommit hash " + Hex.of(end.commitHash());
    }
}
