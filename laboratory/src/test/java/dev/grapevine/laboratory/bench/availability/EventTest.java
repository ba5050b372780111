package dev.grapevine.laboratory.bench.availability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.findings.FaultTable;
import java.util.EnumSet;
import org.junit.jupiter.api.Test;

class EventTest {
    @Test
    void everyFaultHasARowInTheTableOfFindings() {
        assertThat(EnumSet.complementOf(EnumSet.of(Event.NO_FAULT)))
                .map(Event::toString)
                .containsExactlyInAnyOrderElementsOf(FaultTable.events());
    }
}
