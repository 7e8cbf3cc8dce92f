package dev.millrace.streams.differential;

import dev.millrace.streams.kstream.KeyValue;
import java.util.List;

/** The operators of a single stream, for random topologies. */
final class StreamOperations {

    private StreamOperations() {}

    static List<Operation> all() {
        return List.of(
                Operation.stream("filter", in -> in.stream().filter(Functions::passes)),
                Operation.stream("mapValues", in -> in.stream().mapValues(Functions::changed)),
                Operation.stream("selectKey", in -> in.stream().selectKey((key, value) -> Functions.keyOf(value))),
                Operation.stream("flatMap", in -> in.stream()
                        .flatMap((key, value) -> List.of(
                                KeyValue.pair(key, value),
                                KeyValue.pair(Functions.keyOf(value), Functions.changed(value))))),
                Operation.stream("repartition", in -> in.stream().repartition()),
                Operation.stream("merge", in -> in.stream().merge(in.stream())),
                Operation.stream("toStream", in -> in.table().toStream()));
    }
}
