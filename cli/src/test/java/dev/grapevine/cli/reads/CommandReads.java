package dev.grapevine.cli.reads;

import static dev.grapevine.cli.reads.Workload.KEY;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Splitter;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.reads.Outcome.Refusal;
import dev.grapevine.crypto.network.MemberFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.Block;

/** The commands that print what a peer's ledger holds. */
final class CommandReads {
    private static final String CHAINCODE = "--chaincode=" + RelayChaincode.NAME;
    private static final String PRIVATE = "--collection=" + Workload.SECRET;
    private static final Set<Need> OF_STATE = Set.of(Need.STATE);
    private static final Set<Need> OF_PRIVATE_DATA = Set.of(Need.STATE, Need.PRIVATE_DATA);

    private CommandReads() {}

    static List<Read> all(Scene scene) {
        List<Read> reads = new ArrayList<>(List.of(
                lines("ledger get", "", OF_STATE, CHAINCODE, KEY),
                lines("ledger get", Workload.SECRET, OF_PRIVATE_DATA, CHAINCODE, PRIVATE, KEY),
                lines("ledger list", "", OF_STATE, CHAINCODE, "a", Workload.END),
                lines("ledger list", Workload.SECRET, OF_PRIVATE_DATA, CHAINCODE, PRIVATE),
                lines("ledger query", "", OF_STATE, CHAINCODE, Workload.SELECTOR),
                lines("ledger query", Workload.SECRET, OF_PRIVATE_DATA, CHAINCODE, PRIVATE, Workload.SELECTOR),
                Read.stream("command ledger history", "", Set.of(Need.STATE, Need.HISTORY), CommandReads::changes),
                Read.stream(
                        "command ledger history",
                        "writers",
                        Set.of(Need.STATE, Need.HISTORY, Need.CODES, Need.OLD_BLOCKS),
                        CommandReads::writers),
                lines("chaincode query", "", Set.of(Need.STATE, Need.APPROVAL, Need.ANY_PEER), CHAINCODE, KEY),
                Read.of(
                        "command chaincode list",
                        "",
                        Set.of(Need.STATE, Need.APPROVAL),
                        node -> json(node, "chaincode list").findValues("sequence")),
                Read.of("command channel info", "", Set.of(Need.CHAIN), node -> {
                    JsonNode info = json(node, "channel info");
                    return List.of(info.required("height"), info.required("current_block_hash"));
                })));
        for (Scene.Span span : scene.spans()) {
            reads.add(lines(
                    "ledger explain",
                    span.name(),
                    span.needsWithReasons(),
                    span.invalid().id()));
            reads.add(lines("ledger show", span.name(), span.needs(), "--from=" + span.first(), "--to=" + span.last()));
            reads.add(lines(
                    "ledger show",
                    span.name(span.invalid()),
                    span.needs(),
                    span.invalid().id()));
            reads.add(lines(
                    "ledger show",
                    span.name(span.valid()),
                    span.needs(),
                    span.valid().place().toString()));
            reads.add(Read.of(
                    "command channel fetch",
                    span.name(),
                    span.needs(),
                    node -> fetch(node, span.valid().place().block())));
        }
        reads.add(lines("ledger show", "to the end", Set.of(Need.CHAIN, Need.CODES, Need.OLD_BLOCKS), "--from=0"));
        reads.add(Read.of("command ledger conflicts", "", SystemChaincodeReads.OF_ALL_REASONS, node -> {
            JsonNode conflicts = json(node, "ledger conflicts");
            SystemChaincodeReads.requireWholeCount(
                    conflicts.required("first_block").asLong());
            return conflicts;
        }));
        return reads;
    }

    private static Read lines(String command, String detail, Set<Need> needs, String... arguments) {
        return Read.stream("command " + command, detail, needs, (node, answer) -> {
            CommandRun run = run(node, command, arguments);
            run.out().lines().forEach(answer);
            if (SystemChaincodeReads.ABSENT.matcher(run.err()).find()) {
                answer.accept(run.err());
            } else {
                requireSuccess(run);
            }
        });
    }

    /** A pruned peer has the changes without their writers. */
    private static void changes(Node node, Consumer<String> answer) throws Refusal, IOException {
        CommandRun run = run(node, "ledger history", CHAINCODE, KEY);
        for (ObjectNode change : run.jsonLines()) {
            answer.accept(change.without("writer").toString());
        }
        requireSuccess(run);
    }

    private static void writers(Node node, Consumer<String> answer) throws Refusal, IOException {
        CommandRun run = run(node, "ledger history", CHAINCODE, KEY);
        for (ObjectNode change : run.jsonLines()) {
            if (change.required("writer").isNull()) {
                throw new Refusal(run.err());
            }
            answer.accept(change.toString());
        }
        requireSuccess(run);
    }

    private static JsonNode json(Node node, String command, String... arguments) throws Refusal, IOException {
        CommandRun run = run(node, command, arguments);
        requireSuccess(run);
        return run.json();
    }

    private static Block fetch(Node node, long number) throws Refusal, IOException {
        Path file = Files.createTempFile(node.spec.storage().getParent(), "fetched", ".block");
        requireSuccess(run(node, "channel fetch", Long.toString(number), file.toString()));
        return Block.parseFrom(Files.readAllBytes(file));
    }

    private static void requireSuccess(CommandRun run) throws Refusal, IOException {
        if (run.exitCode() == 1) {
            throw new Refusal(run.err());
        } else if (run.exitCode() != 0) {
            throw new IOException("exit code " + run.exitCode() + ": " + run.err());
        }
    }

    private static CommandRun run(Node node, String command, String... arguments) {
        MemberFiles admin = node.testbed.network.user(1, "Admin");
        List<String> words = new ArrayList<>(Splitter.on(' ').splitToList(command));
        words.addAll(List.of(
                "--json",
                "--channel=" + Testbed.CHANNEL.name(),
                "--peer=" + node.address(),
                "--msp-dir=" + admin.msp(),
                "--msp-id=" + admin.mspId().name()));
        words.addAll(List.of(arguments));
        return CommandRun.of(words.toArray(String[]::new));
    }
}
