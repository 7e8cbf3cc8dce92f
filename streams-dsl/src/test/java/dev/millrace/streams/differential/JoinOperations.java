package dev.millrace.streams.differential;

import dev.millrace.streams.kstream.JoinWindows;
import dev.millrace.streams.kstream.Joined;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.StreamJoined;
import java.util.List;

/** The joins of streams, for random topologies. */
final class JoinOperations {

    private JoinOperations() {}

    static List<Operation> all() {
        return List.of(
                Operation.stream(
                        "global join",
                        in -> in.stream()
                                .join(in.sources.globalTable(in.topic()), JoinOperations::rowKey, Functions::combine)),
                Operation.stream(
                        "global leftJoin",
                        in -> in.stream()
                                .leftJoin(
                                        in.sources.globalTable(in.topic()),
                                        JoinOperations::rowKey,
                                        Functions::combineWithKey)),
                Operation.stream(
                        "stream join", in -> in.stream().join(in.stream(), Functions::combineWithKey, windows(in))),
                Operation.stream(
                        "stream leftJoin",
                        in -> oneByOne(
                                in,
                                in.stream()
                                        .leftJoin(
                                                in.stream(),
                                                Functions::combine,
                                                windows(in),
                                                StreamJoined.<String, Integer, Integer>as(in.name())
                                                        .withName(in.name())))),
                Operation.stream(
                        "stream outerJoin",
                        in -> oneByOne(in, in.stream().outerJoin(in.stream(), Functions::combine, windows(in)))),
                Operation.stream("stream joined with itself", in -> oneByOne(in, selfJoin(in))),
                Operation.stream("join with the stream's own aggregate", in -> {
                    KStream<String, Integer> stream = in.stream().repartition();
                    return stream.join(stream.groupByKey().reduce(Functions::combine), Functions::combine);
                }),
                Operation.stream("table join", in -> in.stream().join(in.table(), Functions::combineWithKey)),
                Operation.stream(
                        "table leftJoin",
                        in -> in.stream().leftJoin(in.table(), Functions::combine, Joined.as(in.name()))));
    }

    /** One record may release results for the keys a, b and a. A cache sends these in the order of their first changes, and Kafka's of their last. */
    private static KStream<String, Integer> oneByOne(RandomTopology in, KStream<String, Integer> results) {
        return in.mode.cached() ? results.repartition() : results;
    }

    /** Keys stay, so that both sides arrive on one way. */
    private static KStream<String, Integer> selfJoin(RandomTopology in) {
        KStream<String, Integer> stream = in.stream().repartition();
        return switch (in.random.nextInt(3)) {
            case 0 -> stream.join(stream, Functions::combine, windows(in));
            case 1 -> stream.leftJoin(stream.filter(Functions::passes), Functions::combine, windows(in));
            default -> stream.outerJoin(stream, Functions::combine, windows(in));
        };
    }

    /** Kafka Streams joins nothing in a window of no time without grace. */
    private static JoinWindows windows(RandomTopology in) {
        JoinWindows windows = JoinWindows.ofTimeDifferenceAndGrace(in.duration(2, 6), in.duration(0, 3));
        return switch (in.random.nextInt(3)) {
            case 0 -> windows.before(in.duration(-1, 3));
            case 1 -> windows.after(in.duration(-1, 3));
            default -> windows;
        };
    }

    /** Returns the record's own key, another one, or null. */
    private static String rowKey(String key, Integer value) {
        if (value == null || value % 7 == 0) {
            return null;
        }
        return value % 2 == 0 ? key : "a";
    }
}
