package dev.millrace.streams.operator.window;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.KGroupedStream;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.operator.TextDriver;
import dev.millrace.streams.testing.TopologyDriver;
import java.time.Duration;
import java.util.List;

/** A job from topic {@code in} to topic {@code out}, whose results are lines {@code key[start,end]=value}. */
final class WindowedJob {

    final StreamsBuilder builder = new StreamsBuilder();
    final KGroupedStream<String, String> grouped =
            TextDriver.read(builder, "in").groupByKey();
    private TextDriver text;

    TopologyDriver start(KTable<Windowed<String>, ?> table) {
        TextDriver.write(
                table.toStream()
                        .map((key, value) -> KeyValue.pair(
                                key.key() + "[" + key.window().start() + ","
                                        + key.window().end() + "]",
                                String.valueOf(value))),
                "out");
        text = new TextDriver(builder);
        return text.driver;
    }

    /** Sends records whose value is their timestamp. */
    void pipe(String key, long... timestampsMs) {
        for (long timestampMs : timestampsMs) {
            text.pipe("in", key, Long.toString(timestampMs), timestampMs);
        }
    }

    List<String> results() {
        return lines("out");
    }

    List<String> lines(String topic) {
        return text.records(topic).stream()
                .map(record -> record.key() + "=" + record.value())
                .toList();
    }

    static Duration ms(long millis) {
        return Duration.ofMillis(millis);
    }
}
