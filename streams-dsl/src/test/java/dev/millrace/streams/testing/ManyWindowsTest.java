package dev.millrace.streams.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.Grouped;
import dev.millrace.streams.kstream.KGroupedStream;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Produced;
import dev.millrace.streams.kstream.TimeWindows;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The first release had no limit on the windowed aggregates and the topics of a task. */
@Tag("long")
class ManyWindowsTest {

    private static final int MANY = 160;
    private static final int METADATA_BYTES_MAX = 4096;
    private static final Serde<String> TEXT = Serdes.String();
    private static final Grouped<String, String> GROUPED = Grouped.with(TEXT, TEXT);

    @Test
    void the_clocks_of_many_aggregates_survive_a_restart() {
        Topology topology = counts(new StreamsBuilder(), 1, MANY, stream -> stream.groupByKey(GROUPED));

        assertThat(countsAroundARestart(topology)).isEqualTo(Collections.nCopies(MANY, "a=100"));
    }

    @Test
    void watermarks_pass_many_repartition_topics() {
        Topology topology =
                counts(new StreamsBuilder(), 1, MANY, stream -> stream.groupBy((key, value) -> key, GROUPED));

        assertThat(countsAroundARestart(topology)).isEqualTo(Collections.nCopies(MANY, "a=100"));
    }

    @Test
    void watermarks_come_from_many_input_topics() {
        Topology topology = counts(new StreamsBuilder(), MANY, 1, stream -> stream.groupByKey(GROUPED));

        assertThat(countsAroundARestart(topology)).containsExactly("a=100");
    }

    @Test
    void a_topology_with_later_features_is_refused_instead() {
        StreamsBuilder builder = new StreamsBuilder().closeWindowsWhenIdle(Duration.ofSeconds(1));
        Topology topology = counts(builder, 1, MANY, stream -> stream.groupByKey(GROUPED));

        assertThatThrownBy(() -> new TopologyDriver(topology)).hasMessageContaining("call repartition()");
    }

    /** Returns a topology that writes the key and the start of each updated window. */
    private static Topology counts(
            StreamsBuilder builder,
            int topics,
            int aggregates,
            Function<KStream<String, String>, KGroupedStream<String, String>> grouping) {
        KStream<String, String> stream = builder.stream(
                IntStream.range(0, topics).mapToObj(number -> "in" + number).toList(), Consumed.with(TEXT, TEXT));
        for (int count = 0; count < aggregates; count++) {
            grouping.apply(stream)
                    .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(10)))
                    .count()
                    .toStream()
                    .map((key, records) ->
                            KeyValue.pair(key.key(), "" + key.window().start()))
                    .to("out", Produced.with(TEXT, TEXT));
        }
        return builder.build();
    }

    /** Sends a record before and after a restart. The second is late only if the clocks were committed. */
    private static List<String> countsAroundARestart(Topology topology) {
        var application = new SkewedApplication(topology, 2, true, 0);
        application.produce("in0", 0, "a", "first", 100);
        application.settleAfter(10_000);
        application.settleAfter(10_000);
        assertThat(application.tasks)
                .allMatch(task -> task.chain.offsetMetadata().apply(100).length() <= METADATA_BYTES_MAX);

        application.restart();
        boolean repartitions = application.tasks.size() > 2;
        application.produce("in0", repartitions ? 1 : 0, "a", "late", 5);
        application.settleAfter(0);
        return application.read("out");
    }
}
