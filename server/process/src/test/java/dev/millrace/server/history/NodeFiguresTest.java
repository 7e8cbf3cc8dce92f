package dev.millrace.server.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.metrics.Totals;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class NodeFiguresTest {

    @Test
    void turns_the_counts_of_the_broker_into_rates() {
        var totals = List.of(new Totals(100, 0, 0, 0, 7), new Totals(150, 10, 500, 100, 12))
                .iterator();
        var figures = new NodeFigures(() -> Optional.of(totals.next()));

        assertThat(figures.measure(0)).containsKey("heapBytes").doesNotContainKey("recordsIn");
        assertThat(figures.measure(TimeUnit.SECONDS.toNanos(5)))
                .containsAllEntriesOf(Map.of(
                        "recordsIn", 10.0, "recordsOut", 2.0, "bytesIn", 100.0, "bytesOut", 20.0, "requests", 1.0))
                .containsKey("cpu");
    }
}
