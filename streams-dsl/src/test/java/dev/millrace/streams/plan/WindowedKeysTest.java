package dev.millrace.streams.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.CalendarWindows;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.EmitStrategy;
import dev.millrace.streams.kstream.Grouped;
import dev.millrace.streams.kstream.KGroupedStream;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.SessionWindows;
import dev.millrace.streams.kstream.Suppressed;
import dev.millrace.streams.kstream.Window;
import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.kstream.WindowedKStream;
import dev.millrace.streams.serde.WindowedSerde;
import dev.millrace.streams.testing.TopologyDriver;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class WindowedKeysTest {

    private static final Serde<String> TEXT = Serdes.String();
    private static final SessionWindows SESSIONS = SessionWindows.ofInactivityGapWithNoGrace(Duration.ofMillis(10));

    enum KeySerde {
        EXPLICIT,
        DEFAULT,
        INFERRED
    }

    private final StreamsBuilder builder = new StreamsBuilder();

    @ParameterizedTest
    @EnumSource
    void the_bounds_of_sessions_and_months_pass_a_buffer_and_a_repartition_topic(KeySerde serde) {
        KGroupedStream<String, String> grouped = group(serde);
        var seen = new ArrayList<Windowed<String>>();
        for (WindowedKStream<String, String> windowed :
                List.of(grouped.windowedBy(SESSIONS), grouped.windowedBy(CalendarWindows.ofMonths(ZoneId.of("UTC"))))) {
            windowed.count()
                    .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                    .toStream()
                    .repartition()
                    .foreach((key, count) -> seen.add(key));
        }

        run(serde).close();

        assertThat(seen)
                .containsExactlyInAnyOrder(
                        new Windowed<>("a", new Window(1, 7)),
                        new Windowed<>("a", new Window(0, Duration.ofDays(31).toMillis())));
    }

    @ParameterizedTest
    @EnumSource(names = {"EXPLICIT", "DEFAULT"})
    void an_output_topic_has_the_key_and_both_bounds_of_a_session(KeySerde serde) {
        group(serde)
                .windowedBy(SESSIONS)
                .emitStrategy(EmitStrategy.onWindowClose())
                .count()
                .toStream()
                .to("out");

        try (TopologyDriver driver = run(serde)) {
            var out = driver.createOutputTopic(
                    "out",
                    WindowedSerde.withEnd(TEXT).deserializer(),
                    Serdes.Long().deserializer());
            assertThat(out.readKeyValuesToList())
                    .containsExactly(KeyValue.pair(new Windowed<>("a", new Window(1, 7)), 2L));
        }
    }

    private KGroupedStream<String, String> group(KeySerde serde) {
        return builder.stream("in", Consumed.with(TEXT, TEXT))
                .groupBy((key, value) -> value, Grouped.with(serde == KeySerde.EXPLICIT ? TEXT : null, TEXT));
    }

    private TopologyDriver run(KeySerde serde) {
        Map<String, ?> settings =
                serde == KeySerde.DEFAULT ? Map.of("default.key.serde", Serdes.StringSerde.class) : Map.of();
        var driver = new TopologyDriver(builder.build(), settings, 2);
        var in = driver.createInputTopic("in", TEXT.serializer(), TEXT.serializer());
        in.pipeInput("x", "a", 1);
        in.pipeInput("x", "a", 7);
        driver.endInput();
        return driver;
    }
}
