package dev.millrace.streams.differential;

import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KTable;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A use of an operator in random topologies.
 *
 * @param build takes its inputs from the topology, and returns a stream or a table of text keys and integers
 */
record Operation(String name, boolean isTable, Function<RandomTopology, Object> build) {

    static final List<Operation> ALL = Stream.of(
                    StreamOperations.all(),
                    ProcessorOperations.all(),
                    TableOperations.all(),
                    WindowOperations.all(),
                    JoinOperations.all(),
                    TableJoinOperations.all())
            .flatMap(List::stream)
            .toList();

    static Operation stream(String name, Function<RandomTopology, KStream<String, Integer>> build) {
        return new Operation(name, false, build::apply);
    }

    static Operation table(String name, Function<RandomTopology, KTable<String, Integer>> build) {
        return new Operation(name, true, build::apply);
    }

    @Override
    public String toString() {
        return name;
    }
}
