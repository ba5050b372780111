package dev.grapevine.cli.reads;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One question to a peer. Its answer is a list of texts, which are equal on healthy peers of equal height.
 *
 * @param way the name under which {@link Ways} finds the interface in the product
 * @param detail tells the question from the others of that way
 * @param expected the answer, if the workload determines it. This finds the bugs that a healthy peer has too
 */
record Read(String way, String detail, Set<Need> needs, Action action, Optional<List<String>> expected) {
    /** Passes on each part of the answer as it arrives, so that the parts before an error are checked too. */
    @FunctionalInterface
    interface Action {
        void run(Node node, Consumer<String> answer) throws Exception;
    }

    /** Returns an answer that has one part. */
    @FunctionalInterface
    interface Query {
        Object ask(Node node) throws Exception;
    }

    static Read of(String way, String detail, Set<Need> needs, Query query) {
        return stream(way, detail, needs, (node, answer) -> answer.accept(Texts.of(query.ask(node))));
    }

    static Read stream(String way, String detail, Set<Need> needs, Action action) {
        return new Read(way, detail, needs, action, Optional.empty());
    }

    /** Returns the reads of all interfaces. */
    static List<Read> all(Scene scene) {
        return Stream.of(
                        ShimReads.all(),
                        SystemChaincodeReads.all(scene),
                        GatewayReads.all(scene),
                        DeliverReads.all(scene),
                        DiscoveryReads.all(),
                        CommandReads.all(scene),
                        PageReads.all(scene),
                        LibraryReads.all(scene))
                .flatMap(List::stream)
                .toList();
    }

    Read expecting(List<String> answer) {
        return new Read(way, detail, needs, action, Optional.of(answer));
    }

    String name() {
        return detail.isEmpty() ? way : way + " (" + detail + ")";
    }

    /** Whether later blocks change the answer, as they overwrite, purge or expire values. */
    boolean isOfState() {
        return needs.contains(Need.STATE) || needs.contains(Need.PRIVATE_DATA);
    }
}
