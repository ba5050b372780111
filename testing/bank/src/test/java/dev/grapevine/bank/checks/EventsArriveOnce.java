package dev.grapevine.bank.checks;

import static java.util.stream.Collectors.groupingBy;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A listener that resumes from its checkpoint after every failure receives each block and each chaincode event once, in order. */
public final class EventsArriveOnce implements Check {
    /** The chaincode that sets an event in each of its transactions. */
    private final String chaincode;

    /** A block that the block listener of a peer has received. */
    public record BlockEvent(PeerId peer, long block) {}

    /** An event that the chaincode event listener of a peer has received. */
    public record ChaincodeEvent(PeerId peer, long block, String transactionId) {}

    public EventsArriveOnce(String chaincode) {
        this.chaincode = chaincode;
    }

    @Override
    public Stream<String> violations(Journal journal, Chain chain) {
        return Stream.concat(
                journal.all(BlockEvent.class).stream().collect(groupingBy(BlockEvent::peer)).entrySet().stream()
                        .flatMap(heard -> firstDifference(heard.getValue(), blocks(heard.getKey(), heard.getValue()))),
                journal.all(ChaincodeEvent.class).stream()
                        .filter(event -> event.block() < chain.height())
                        .collect(groupingBy(ChaincodeEvent::peer))
                        .entrySet()
                        .stream()
                        .flatMap(heard -> firstDifference(heard.getValue(), events(heard.getKey(), chain))));
    }

    private static List<BlockEvent> blocks(PeerId peer, List<BlockEvent> heard) {
        return IntStream.range(0, heard.size())
                .mapToObj(index -> new BlockEvent(peer, peer.firstBlock() + index))
                .toList();
    }

    private List<ChaincodeEvent> events(PeerId peer, Chain chain) {
        return chain.applied().stream()
                .filter(transaction -> transaction.block() >= peer.firstBlock()
                        && transaction.intent().chaincode().equals(chaincode))
                .map(transaction -> new ChaincodeEvent(
                        peer, transaction.block(), transaction.intent().transactionId()))
                .toList();
    }

    private static <T> Stream<String> firstDifference(List<T> heard, List<T> expected) {
        return IntStream.range(0, heard.size())
                .filter(index -> index >= expected.size() || !heard.get(index).equals(expected.get(index)))
                .limit(1)
                .mapToObj(index -> "a listener has received %s instead of %s"
                        .formatted(heard.get(index), index < expected.size() ? expected.get(index) : "nothing"));
    }
}
