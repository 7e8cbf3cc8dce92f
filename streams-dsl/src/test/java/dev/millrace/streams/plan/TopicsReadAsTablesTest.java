package dev.millrace.streams.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsBuilder;
import org.junit.jupiter.api.Test;

class TopicsReadAsTablesTest {

    record Row(long id) {}

    @Test
    void are_those_whose_records_reach_nothing_but_tables() {
        var builder = new StreamsBuilder();
        builder.table("plain").toStream().to("a");
        builder.table("by-key", Long.class, Row.class).toStream().to("b");
        builder.table("by-value", Row.class, Row::id).toStream().to("c");
        builder.stream("counted", Row.class)
                .groupBy((key, row) -> row.id())
                .count()
                .toStream()
                .to("d");
        var both = builder.stream("both", Long.class, Row.class);
        both.toTable().toStream().to("e");
        both.to("f");

        assertThat(builder.build().plan().topicsReadAsTables())
                .containsExactlyInAnyOrder("plain", "by-key", "by-value");
    }
}
