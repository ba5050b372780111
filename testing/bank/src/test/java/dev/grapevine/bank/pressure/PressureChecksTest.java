package dev.grapevine.bank.pressure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.bank.checks.Book;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Each check of the pressure test fails on what it is meant to find. */
class PressureChecksTest {
    private final Slot slot = new Slot(Book.PUBLIC, 0, "key", 0);
    private final Query query = new Query("{}", text -> text.contains("grape"), false);

    private Map.Entry<String, String> commit(String text) {
        slot.submit(new Document(0, text, 0, slot.nextVersion()));
        slot.commit();
        return Map.entry(slot.key, slot.committed().digest);
    }

    @Test
    void anAnswerMustHaveEachMatchOnceInAVersionThatWasCurrentDuringTheCall() {
        var stale = commit("grape");
        var current = commit("grapes");
        Map<String, Slot.Version> before = Map.of(slot.key, slot.committed());

        assertThat(query.wrongKeys(before, List.of(current))).isEmpty();
        assertThat(query.wrongKeys(before, List.of())).containsExactly("key");
        assertThat(query.wrongKeys(before, List.of(stale))).containsExactly("key");
        assertThat(query.wrongKeys(before, List.of(current, current))).containsExactly("key");
        assertThat(query.wrongKeys(before, List.of(current, Map.entry("other", ""))))
                .containsExactly("other");

        var noMatch = commit("vine");
        assertThat(query.wrongKeys(before, List.of())).isEmpty();
        assertThat(query.wrongKeys(before, List.of(noMatch))).containsExactly("key");
    }

    @Test
    void aFailureMustNameALimit() {
        Outcomes outcomes = new Outcomes();

        outcomes.failed("read", new IllegalStateException("too many requests, exceeding concurrency limit (500)"));
        outcomes.failed("read", new IllegalStateException("connection reset"));

        assertThat(outcomes.violations()).singleElement().asString().contains("connection reset");
    }

    @Test
    void onlyTheTimeInWhichABlockWaitsIsAPause() {
        CommitWatch watch = new CommitWatch();
        watch.sample(0, 1, 1, 1);
        watch.sample(100, 1, 101, 1);
        assertThat(watch.longestPause()).hasNanos(1);

        watch.sample(200, 3, 201, 1);
        watch.sample(220, 3, 230, 2);
        watch.sample(240, 3, 241, 3);

        assertThat(watch.longestPause()).hasNanos(30);
    }
}
