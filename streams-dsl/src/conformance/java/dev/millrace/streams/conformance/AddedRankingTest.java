package dev.millrace.streams.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Produced;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A ranking replaces a count in an application that has processed all its input, and whose table is larger than its memory. */
@Tag("long")
class AddedRankingTest {

    private static final Serde<String> TEXT = Serdes.String();
    private static final int ROWS = 50_000;

    @AutoClose
    private final TestCluster cluster = new TestCluster();

    private final String scoresTopic = cluster.newTopic("scores", 1);
    private final String ranksTopic = cluster.newTopic("ranks", 1);

    @Test
    void all_rows_are_ranked_when_the_application_is_drained() {
        cluster.produce(
                scoresTopic,
                IntStream.range(0, ROWS)
                        .mapToObj(row -> new Event("p" + (ROWS + row), "" + row, 0))
                        .toList());
        var first = new StreamsBuilder();
        first.table(scoresTopic, Consumed.with(TEXT, TEXT), Materialized.as("scores"))
                .toStream()
                .groupByKey()
                .count(Materialized.as("former"));
        drain(first.build());

        var second = new StreamsBuilder();
        second.table(scoresTopic, Consumed.with(TEXT, TEXT), Materialized.as("scores"))
                .mapValues(points -> Long.valueOf(points))
                .topN(1, (player, points) -> points % 2, Comparator.reverseOrder())
                .mapValues(row -> row.value())
                .toStream((rank, points) -> rank.group() + "#" + rank.rank())
                .to(ranksTopic, Produced.with(TEXT, Serdes.Long()));
        drain(second.build().discarding("former-changelog"));

        var ranks = new HashMap<String, Long>();
        cluster.readCommitted(ranksTopic).forEach(record -> ranks.put(record.key(), record.value()));
        assertThat(ranks).isEqualTo(Map.of("0#1", ROWS - 2L, "1#1", ROWS - 1L));
    }

    private void drain(Topology topology) {
        Map<String, Object> config = Map.of(
                "application.id",
                "ranking-" + scoresTopic,
                "bootstrap.servers",
                cluster.bootstrap(),
                "processing.guarantee",
                "exactly_once_v2",
                "state.dir",
                cluster.folder("state").toString(),
                "state.memory.max.bytes",
                4 << 20);
        try (var application = new StreamsApplication(topology, config)) {
            application.start();
            await().until(application::drained);
        }
    }
}
