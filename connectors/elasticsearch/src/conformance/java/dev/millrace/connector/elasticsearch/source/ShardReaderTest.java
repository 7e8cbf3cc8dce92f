package dev.millrace.connector.elasticsearch.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.elasticsearch.RealElasticsearch;
import dev.millrace.connector.elasticsearch.TestIndex;
import dev.millrace.connector.elasticsearch.cluster.Rest;
import dev.millrace.connector.elasticsearch.source.reading.Shard;
import dev.millrace.testing.Patience;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads a real node by the test's own clock. */
@Tag("long")
class ShardReaderTest {

    private static final long NOW_MS = 1_700_000_000_000L;
    private static final long DELAY_MS = 5_000;

    @ParameterizedTest
    @CsvSource({"long, 'late,first,future'", "date, 'late,first'", "date_nanos, 'late,first'"})
    void a_document_that_comes_within_the_delay_is_not_missed_however_old_its_value(String type, String expected)
            throws Exception {
        try (TestIndex index = new TestIndex(TestIndex.newName("orders"), 1, "\"at\":{\"type\":\"" + type + "\"}")) {
            long longAgo = NOW_MS - 3_600_000;
            index.put(Map.of("first", "{\"at\":" + longAgo + "}", "future", "{\"at\":" + (NOW_MS + 1) + "}"));
            ElasticsearchSourceConfig config = new ElasticsearchSourceConfig(Map.of(
                    "connection.url", RealElasticsearch.url(),
                    "connection.timeout.ms", String.valueOf(Patience.LIMIT_MS),
                    "read.timeout.ms", String.valueOf(Patience.LIMIT_MS),
                    "index.names", index.name,
                    "incrementing.field.name", "at"));
            List<Object> ids = new ArrayList<>();
            Consumer<Page> pages = page -> page.records().forEach(record -> ids.add(record.key()));
            try (Rest rest = new Rest(config.connection())) {
                Shard shard = new Shard(index.name, false, index.name, "uuid", 0, 1, List.of());
                ShardReader reader = new ShardReader(shard, config, rest, null, null, ids::add);
                reader.read(() -> NOW_MS, pages);
                assertThat(ids).isEmpty();
                assertThat(reader.dueAtMs()).isEqualTo(NOW_MS + DELAY_MS);
                index.put(Map.of("late", "{\"at\":" + (longAgo - 100) + "}"));
                reader.read(() -> NOW_MS + DELAY_MS, pages);
            }
            assertThat(ids).isEqualTo(List.of(expected.split(",")));
        }
    }
}
