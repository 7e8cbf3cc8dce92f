package dev.millrace.streams.differential;

import dev.millrace.streams.kstream.Branched;
import dev.millrace.streams.kstream.BranchedKStream;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Named;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The operators of a single stream, for random topologies. */
final class StreamOperations {

    private StreamOperations() {}

    static List<Operation> all() {
        return List.of(
                Operation.stream(
                        "filter",
                        in -> in.random.nextBoolean()
                                ? in.stream().filter(Functions::passes)
                                : in.stream().filterNot(Functions::passes)),
                Operation.stream("mapValues", in -> in.stream().mapValues(Functions::changed)),
                Operation.stream("selectKey", in -> in.stream().selectKey((key, value) -> Functions.keyOf(value))),
                Operation.stream(
                        "flatMap",
                        in -> in.stream()
                                .flatMap((key, value) -> List.of(
                                        KeyValue.pair(key, value),
                                        KeyValue.pair(Functions.keyOf(value), Functions.changed(value))))),
                Operation.stream("repartition", in -> in.stream().repartition()),
                Operation.stream("merge", in -> in.stream().merge(in.stream())),
                Operation.stream("split", StreamOperations::split),
                Operation.stream(
                        "toStream",
                        in -> in.random.nextBoolean()
                                ? in.table().toStream()
                                : in.table().toStream((key, value) -> Functions.keyOf(value))));
    }

    private static KStream<String, Integer> split(RandomTopology in) {
        String name = in.name();
        BranchedKStream<String, Integer> split = in.stream()
                .split(Named.as(name))
                .branch(Functions::passes, Branched.withFunction(branch -> branch.mapValues(Functions::changed)))
                .branch((key, value) -> value != null && value % 2 == 0, Branched.as("-even"));
        Map<String, ?> branches = in.random.nextBoolean() ? split.defaultBranch() : split.noDefaultBranch();
        return Stream.of("1", "-even", "0")
                .map(branch -> branches.get(name + branch))
                .filter(Objects::nonNull)
                .map(KafkaValues::<String, Integer>stream)
                .reduce(KStream::merge)
                .orElseThrow();
    }
}
