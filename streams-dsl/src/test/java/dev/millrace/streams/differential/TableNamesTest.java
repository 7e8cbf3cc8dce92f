package dev.millrace.streams.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Named;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A ported application finds the stores and repartition topics of its tables under the names that Kafka Streams gave them. */
class TableNamesTest {

    private static final Pattern STORE_OR_TOPIC = Pattern.compile("[\\w-]+-STATE-STORE-\\d+(-repartition)?");

    @Test
    void joins_and_aggregates_have_the_numbers_of_Kafka_Streams() {
        var ours = new StreamsBuilder();
        var theirs = new org.apache.kafka.streams.StreamsBuilder();
        write(Sources.of(ours));
        write(Sources.of(theirs));

        Set<String> expected = names(theirs.build().describe().toString());
        expected.removeIf(name -> name.contains("SUBSCRIPTION"));
        assertThat(names(ours.build().plan().describe())).hasSize(10).isEqualTo(expected);
    }

    private static void write(Sources sources) {
        sources.table("a")
                .join(sources.table("b"), Functions::combine, Named.as("both"), Materialized.with(null, null))
                .filter(Functions::passes, Materialized.with(null, null))
                .groupBy((key, value) -> KeyValue.pair(key, value))
                .reduce(Functions::combine, Functions::combine)
                .join(sources.table("c"), Functions::keyOf, Functions::combine)
                .groupBy((key, value) -> KeyValue.pair(key, value))
                .count()
                .toStream()
                .groupByKey()
                .count();
    }

    private static Set<String> names(String description) {
        return STORE_OR_TOPIC
                .matcher(description)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
