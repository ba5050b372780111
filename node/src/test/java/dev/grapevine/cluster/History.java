package dev.grapevine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Checks the lines that processes of {@link HistoryMember} have printed. */
record History(List<String> lines) {
    /** Returns the words after the first one, for each line that begins with a word. */
    List<List<String>> all(String kind) {
        return lines.stream()
                .map(line -> List.of(line.strip().split(" ", -1)))
                .filter(words -> words.get(0).equals(kind))
                .map(words -> words.subList(1, words.size()))
                .toList();
    }

    /** Checks that a member's first run used the jars of a directory. The JVM silently ignores a wrong class path entry. */
    void checkStartedFrom(Path jars) throws IOException {
        assertThat(Path.of(URI.create(all("started").get(0).get(0))).toRealPath())
                .as("the code that the member ran")
                .hasParentRaw(jars.toRealPath());
    }

    /** Checks that holders never overlap and that tokens grow, and returns the number of tenures. */
    int checkLeases() {
        Map<Long, List<String>> tenures = new TreeMap<>();
        all("held").forEach(held -> tenures.put(Long.parseLong(held.get(1)), held));
        long token = 0;
        long end = Long.MIN_VALUE;
        for (List<String> tenure : tenures.values()) {
            assertThat(Long.parseLong(tenure.get(1)))
                    .as("the start of %s", tenure)
                    .isGreaterThan(end);
            assertThat(Long.parseLong(tenure.get(0)))
                    .as("the token of %s", tenure)
                    .isGreaterThan(token);
            token = Long.parseLong(tenure.get(0));
            end = Long.parseLong(tenure.get(2));
        }
        return tenures.size();
    }

    /** Checks a final state, which is the counter followed by the keys, against the confirmed writes. */
    void checkData(List<String> state) {
        assertThat(all("put")).as("confirmed puts").allMatch(state::containsAll);
        assertThat(all("removed")).as("confirmed removals").noneMatch(state::containsAll);
        assertThat(Integer.parseInt(state.get(0)))
                .as("the counter")
                .isBetween(all("added").size(), all("adding").size());
    }
}
