package dev.grapevine.data;

import static dev.grapevine.base.Inputs.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Inputs;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Three peers add and remove an element and hear of each other now and then. The model keeps every word for ever, with all that its speaker had
 * heard; a peer keeps only the last word of each.
 */
class SetRuleTest {
    private static final int PEERS = 3;

    /** @param other whom the peer listens to; itself: it says something */
    record Step(int peer, int other, boolean adds) {}

    record Word(boolean added, Set<Word> heard, int number) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Word that && that.number == number;
        }

        @Override
        public int hashCode() {
            return number;
        }
    }

    private static List<Step> steps(Inputs inputs) {
        return inputs.list(
                0, 40, () -> new Step(inputs.integer(0, PEERS - 1), inputs.integer(0, PEERS - 1), inputs.bool()));
    }

    @Test
    void whatNobodyHasAnsweredDecides() {
        forAll(inputs -> {
            List<Step> steps = steps(inputs);
            List<Slot> slots = new ArrayList<>(List.of(Slot.EMPTY, Slot.EMPTY, Slot.EMPTY));
            List<Set<Word>> heard = List.of(new HashSet<>(), new HashSet<>(), new HashSet<>());
            for (int number = 0; number < steps.size(); number++) {
                Step step = steps.get(number);
                if (step.peer == step.other) {
                    say(step, number, slots, heard.get(step.peer));
                } else {
                    listen(step, slots);
                    heard.get(step.peer).addAll(heard.get(step.other));
                }
                for (int peer = 0; peer < PEERS; peer++) {
                    List<Word> open = open(heard.get(peer));
                    assertThat(SetRule.ADDITION_WINS.contains(slots.get(peer), Words.NOW))
                            .isEqualTo(open.stream().anyMatch(Word::added));
                    assertThat(SetRule.REMOVAL_WINS.contains(slots.get(peer), Words.NOW))
                            .isEqualTo(!open.isEmpty() && open.stream().allMatch(Word::added));
                }
            }
        });
    }

    private static void say(Step step, int number, List<Slot> slots, Set<Word> heard) {
        Statement word = step.adds
                ? Statement.of("set/test", "element", ByteString.EMPTY)
                : Statement.deletion("set/test", "element");
        Slot slot = slots.get(step.peer);
        slots.set(step.peer, slot.with(Words.entry(step.peer, number, word.answering(slot))));
        heard.add(new Word(step.adds, Set.copyOf(heard), number));
    }

    private static void listen(Step step, List<Slot> slots) {
        for (Entry entry : slots.get(step.other).entries()) {
            Slot slot = slots.get(step.peer);
            boolean isNews = slot.of(entry.writer())
                    .map(held -> entry.claim().replaces(held.claim()))
                    .orElse(true);
            slots.set(step.peer, isNews ? slot.with(entry) : slot);
        }
    }

    private static List<Word> open(Set<Word> heard) {
        return heard.stream()
                .filter(word -> heard.stream().noneMatch(other -> other.heard.contains(word)))
                .toList();
    }
}
