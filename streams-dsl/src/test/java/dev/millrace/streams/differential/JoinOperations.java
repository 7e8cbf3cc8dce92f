package dev.millrace.streams.differential;

import dev.millrace.streams.kstream.Joined;
import java.util.List;

/** The joins of streams, for random topologies. */
final class JoinOperations {

    private JoinOperations() {}

    static List<Operation> all() {
        return List.of(
                Operation.stream("table join", in -> in.stream().join(in.table(), Functions::combine)),
                Operation.stream("table leftJoin", in -> in.stream()
                        .leftJoin(in.table(), Functions::combine, Joined.as(in.name()))));
    }
}
