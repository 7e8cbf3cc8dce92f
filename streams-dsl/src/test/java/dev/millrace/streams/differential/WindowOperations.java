package dev.millrace.streams.differential;

import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.kstream.Windowed;
import java.time.Duration;
import java.util.List;

/** The aggregates of windows, for random topologies. */
final class WindowOperations {

    private WindowOperations() {}

    static List<Operation> all() {
        return List.of(Operation.stream(
                "hopping windows",
                in -> flatten(in.stream().groupByKey().windowedBy(hopping(in)).reduce(Functions::combine))));
    }

    /** Converts the options of windows. Other values pass as they are. */
    static Object toKafka(Object value) {
        if (value instanceof TimeWindows windows) {
            return org.apache.kafka.streams.kstream.TimeWindows.ofSizeAndGrace(
                            Duration.ofMillis(windows.sizeMs()), Duration.ofMillis(windows.graceMs()))
                    .advanceBy(Duration.ofMillis(windows.advanceMs()));
        }
        return value;
    }

    private static TimeWindows hopping(RandomTopology in) {
        return TimeWindows.ofSizeAndGrace(in.duration(4, 8), in.duration(0, 4)).advanceBy(in.duration(2, 4));
    }

    /** Moves the window from the key into the value, so that keys repeat downstream. */
    private static KStream<String, Integer> flatten(KTable<Windowed<String>, Integer> table) {
        return table.toStream()
                .map((windowed, value) -> KeyValue.pair(
                        windowed.key(),
                        value == null
                                ? null
                                : Functions.combine(
                                        value,
                                        Functions.combine(
                                                (int) windowed.window().start(),
                                                (int) windowed.window().end()))));
    }
}
