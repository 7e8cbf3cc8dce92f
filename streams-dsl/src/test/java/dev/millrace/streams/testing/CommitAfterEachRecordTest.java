package dev.millrace.streams.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.Grouped;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.operator.table.TableFixture;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One input record becomes several records of a repartition topic, and a store with a cache counts them. */
class CommitAfterEachRecordTest {

    @Test
    void the_driver_commits_after_each_record_of_a_repartition_topic() {
        try (var test = new TableFixture()) {
            assertThat(countWords(test, test.table("lines").toStream())).containsExactly("a=1", "b=1", "a=2");
        }
    }

    @Test
    void a_topology_of_the_first_release_has_one_commit_for_them_all() {
        try (var test = new TableFixture()) {
            var lines = test.builder.stream("lines", Consumed.with(TableFixture.TEXT, TableFixture.TEXT));
            assertThat(countWords(test, lines)).containsExactly("a=2", "b=1");
        }
    }

    private static List<String> countWords(TableFixture test, KStream<String, String> lines) {
        test.start(
                lines.flatMapValues(line -> List.of(line.split(" ")))
                        .groupBy((key, word) -> word, Grouped.with(TableFixture.TEXT, TableFixture.TEXT))
                        .count(),
                1);
        test.put("lines", "first", "a b a");
        return test.changes();
    }
}
