package dev.grapevine.interop.release;

import com.google.protobuf.ByteString;
import dev.grapevine.interop.lab.LoneGoPeer;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.JudgedChain;
import dev.grapevine.ledger.compose.TransactionDraft;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.proto.RecordedNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.ledger.rwset.TxReadWriteSet;

/** Asks for the validation codes, commit hashes and snapshots of every chain below {@code testing/test-data/validation}. */
record ChainQuestions(Interview interview) {
    private static final Path ROOT = RecordedNetwork.path("validation");

    void ask() throws IOException, InterruptedException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(ROOT)) {
            files = all.sorted().toList();
        }
        for (Path file : files) {
            String name = file.getFileName().toString();
            String chain = ROOT.relativize(file).toString().replaceFirst("\\.\\w+$", "");
            if (name.endsWith(".tsv")) {
                String base = name.replace(".tsv", "");
                ask(
                        chain,
                        JudgedChain.read(file.getParent(), base).cases(),
                        base.startsWith("couchdb") ? StateDatabase.COUCHDB : StateDatabase.LEVELDB);
            } else if (name.matches("2-.*\\.block")) {
                ask(
                        chain,
                        List.of(
                                block(file.resolveSibling("0.block")),
                                block(file.resolveSibling("1.block")),
                                block(file)),
                        StateDatabase.LEVELDB);
            }
        }
    }

    private static JudgedChain.Case block(Path file) throws IOException {
        return new JudgedChain.Case(file.getFileName().toString(), Block.parseFrom(Files.readAllBytes(file)), "");
    }

    private void ask(String chain, List<JudgedChain.Case> cases, StateDatabase database)
            throws IOException, InterruptedException {
        Set<Integer> stops = new HashSet<>();
        int stop;
        do {
            try (LoneGoPeer peer = interview.start(database)) {
                stop = follow(
                        chain,
                        cases,
                        peer.join(HandmadeChannel.NAME.name(), cases.getFirst().block()),
                        stops);
            }
        } while (stop < cases.size() && stops.add(stop));
    }

    /**
     * Returns the number of the block at which the peer stops, or the length of the chain.
     *
     * @param stops the blocks at which earlier peers have stopped. Each is replaced, so that later blocks keep their numbers
     */
    private int follow(String chain, List<JudgedChain.Case> cases, LoneGoPeer.Channel channel, Set<Integer> stops)
            throws InterruptedException {
        Answers answers = interview.answers();
        for (int number = 1; number < cases.size(); number++) {
            JudgedChain.Case each = cases.get(number);
            String question = chain + ": block " + number + ", " + each.description();
            if (stops.contains(number)) {
                channel.commit(question, List.of(filler(number)));
                continue;
            }
            channel.orderer().order(each.block().getData().getDataList());
            Optional<Block> block = channel.next(Interview.PATIENCE);
            answers.put(question, block.map(Interview::codes).orElse("the peer does not commit the block"));
            answers.putCumulative(
                    question + ", commit hash",
                    block.map(it -> Interview.shortened(ClaimedVerdict.of(it).commitHash()))
                            .orElse("none"));
            if (!each.snapshot().isEmpty()) {
                answers.putCumulative(question + ", snapshot", block.isPresent() ? channel.snapshot() : "none");
            }
            if (block.isEmpty()) {
                return number;
            }
        }
        return cases.size();
    }

    /** Returns a transaction that is invalid for every release. */
    private static ByteString filler(int number) {
        return new TransactionDraft(
                        HandmadeChannel.NAME,
                        "undefined",
                        HandmadeChannel.CLIENT,
                        ByteString.copyFromUtf8("in place of block " + number),
                        TxReadWriteSet.getDefaultInstance())
                .endorsedBy(List.of(HandmadeChannel.PEER1))
                .toByteString();
    }
}
