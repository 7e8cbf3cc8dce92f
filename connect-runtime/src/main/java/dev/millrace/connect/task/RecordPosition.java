package dev.millrace.connect.task;

import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** The place of a record in its topic. */
public record RecordPosition(TopicPartition partition, long offset) {
    public static Optional<RecordPosition> of(Term row) {
        return Optional.ofNullable(row.position())
                .map(at -> new RecordPosition(new TopicPartition(row.name(), at.partition()), at.offset()));
    }

    /** Returns those of the rows that a problem names. */
    public static Stream<RecordPosition> in(Problem problem) {
        return problem.text().all(Term.Kind.ROW).flatMap(row -> of(row).stream());
    }

    @Override
    public String toString() {
        return partition + "@" + offset;
    }
}
