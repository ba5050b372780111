package dev.grapevine.cli.reads;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.collect.Sets;
import com.google.protobuf.ByteString;
import dev.grapevine.base.Checkout;
import dev.grapevine.ledger.state.Height;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Test;

/** Keeps {@link ReadGuaranteeTest} complete as the product gets new interfaces. */
class WaysTest {
    private static final String UNREAD = "cli/src/test/resources/unread-ways.txt";

    @Test
    void everyInterfaceIsReadOrHasAReasonNotToBe() throws Exception {
        Set<String> read = Read.all(anyScene()).stream().map(Read::way).collect(Collectors.toSet());
        Set<String> unread = unread();
        Set<String> all = Ways.all();

        assertThat(Sets.difference(all, Sets.union(read, unread)))
                .as("unknown interfaces; add each to Read.all, or to %s if it reads no ledger", UNREAD)
                .isEmpty();
        assertThat(Sets.difference(Sets.union(read, unread), all))
                .as("interfaces that no longer exist")
                .isEmpty();
        assertThat(Sets.intersection(read, unread))
                .as("interfaces that are read after all")
                .isEmpty();
    }

    @Test
    void theDefaultSeedsHaveEveryTrouble() {
        assertThat(LongStream.rangeClosed(1, Trouble.SEEDS_FOR_ALL).boxed().flatMap(seed -> Trouble.of(seed).stream()))
                .contains(Trouble.values());
    }

    /** A line such as {@code command ledger: prune, verify} lists two ways, and {@code ChannelLedger.: height/0} one. */
    private static Set<String> unread() throws IOException {
        Set<String> ways = new TreeSet<>();
        for (String line : Files.readAllLines(Checkout.path(UNREAD))) {
            if (!line.isBlank() && !line.startsWith("#")) {
                String prefix = line.substring(0, line.indexOf(':'));
                String separator = prefix.endsWith(".") || prefix.endsWith("/") ? "" : " ";
                Splitter.on(',')
                        .trimResults()
                        .split(line.substring(prefix.length() + 1))
                        .forEach(name -> ways.add(prefix + separator + name));
            }
        }
        return ways;
    }

    private static Scene anyScene() {
        List<Scene.Transaction> transactions = List.of(
                new Scene.Transaction("a", new Height(1, 0), TxValidationCode.VALID, 1),
                new Scene.Transaction("b", new Height(1, 1), TxValidationCode.MVCC_READ_CONFLICT, 1));
        return new Scene(2, 1, transactions, List.of(ByteString.EMPTY, ByteString.EMPTY));
    }
}
