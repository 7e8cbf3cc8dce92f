package dev.millrace.pipeline.plan.shortform;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.deploy.TopicKind;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.pipeline.declaration.Pipeline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TopicKindRulesTest {

    private static final String TO_DATABASE = "sinks: {out: {url: 'jdbc:sqlite:b.db'}}\n";

    @TempDir
    Path folder;

    private TopicKind kind(String topic, String yaml) throws IOException {
        return TopicKind.of(Expansion.of(folder, yaml).topics().get(topic).config())
                .orElse(null);
    }

    private TopicKind createdBy(String source, String yaml) throws IOException {
        Pipeline pipeline = Expansion.of(folder, yaml);
        return TopicKind.of(ConnectorDefinition.withPrefix(
                        "topic.creation.default.", pipeline.connectors().get(source)))
                .orElse(null);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            path: a.csv                | sinks: {out: {url: 'jdbc:sqlite:b.db'}} | EVENTS
            path: a.csv, key: id       | sinks: {out: {url: 'jdbc:sqlite:b.db'}} | TABLE
            path: a.jsonl, key: id     | sinks: {out: {url: 'http://es:9200'}}   | TABLE
            path: a.csv, key: id       | jobs: {rank: {class: R}}                | TABLE
            path: a.csv, key: id       | sinks: {out: {path: out/}}              | ARCHIVE
            path: a.csv, key: id       | jobs: {sum: {class: S}}                 | ARCHIVE
            path: a.csv                | jobs: {sum: {class: S}}                 | EVENTS
            type: a.Source             | sinks: {out: {path: out/}}              | EVENTS
            type: a.Source             | jobs: {rank: {class: R}}                | ARCHIVE
            type: a.Source, key: id    | sinks: {out: {url: 'jdbc:sqlite:b.db'}} | ROWS
            type: datagen, key: id     | sinks: {out: {path: out/}}              | EVENTS
            """)
    void the_kind_of_a_source_topic_follows_from_its_keys_and_its_readers(String source, String reader, TopicKind kind)
            throws IOException {
        assertThat(kind("orders", "sources: {orders: {%s}}\n%s".formatted(source, reader)))
                .isEqualTo(kind);
    }

    @Test
    void the_tables_of_a_database_wait_for_their_keys() throws IOException {
        assertThat(kind(
                        "shop.a",
                        "sources: {shop: {url: 'jdbc:sqlite:a.db', tables: [a]}}\nsinks: {out: {path: out/}}"))
                .isEqualTo(TopicKind.ROWS);
        assertThat(createdBy("job-shop", "sources: {shop: {url: 'jdbc:sqlite:a.db'}}\n" + TO_DATABASE))
                .isEqualTo(TopicKind.ROWS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "shop: {url: 'jdbc:sqlite:a.db', tables: [a], key: customer}",
                "shop: {url: 'jdbc:sqlite:a.db', tables: [a]}, us: {url: 'jdbc:sqlite:us.db', tables: [a], topic: shop}"
            })
    void different_rows_with_equal_keys_stay_for_a_sink_that_appends(String sources) throws IOException {
        assertThat(kind("shop.a", "sources: {%s}\nsinks: {out: {path: out/}}".formatted(sources)))
                .isEqualTo(TopicKind.ARCHIVE);
        assertThat(kind("shop.a", "sources: {%s}\n".formatted(sources) + TO_DATABASE))
                .isEqualTo(TopicKind.ROWS);
    }

    @Test
    void each_change_from_a_log_stays_for_a_sink_that_appends() throws IOException {
        String source = "sources: {shop: {type: io.debezium.Postgres}}\n";

        assertThat(createdBy("job-shop", source + TO_DATABASE)).isEqualTo(TopicKind.ROWS);
        assertThat(createdBy("job-shop", source + "sinks: {out: {path: out/}}")).isEqualTo(TopicKind.ARCHIVE);
    }

    @Test
    void a_source_with_a_router_creates_its_topics_with_a_kind() throws IOException {
        assertThat(createdBy("job-in", """
                sources: {in: {path: a.csv, config: {transforms: r, transforms.r.type: a.RegexRouter}}}
                sinks: {out: {path: out/, from: routed}}
                """)).isEqualTo(TopicKind.EVENTS);
    }

    @Test
    void the_results_of_a_job_are_events_or_tables() throws IOException {
        String yaml = "sources: {orders: {path: a.csv, follow: true}}\njobs: {enrich: {class: E}, rank: {class: R}}\n";

        assertThat(kind("rich-orders", yaml)).isEqualTo(TopicKind.EVENTS);
        assertThat(kind("totals", yaml)).isEqualTo(TopicKind.TABLE);
        assertThat(kind("ranks", yaml)).isEqualTo(TopicKind.ROWS);
        assertThat(kind("ranks", yaml + "sinks: {out: {path: out/}}")).isEqualTo(TopicKind.TABLE);
    }

    @Test
    void a_topic_with_keyed_and_other_records_is_not_compacted() throws IOException {
        assertThat(kind("a", "sources: {a: {path: a.csv, key: id}, b: {path: b.csv, topic: a}}\n" + TO_DATABASE))
                .isEqualTo(TopicKind.ARCHIVE);
    }

    @Test
    void bad_records_stay() throws IOException {
        assertThat(kind("job-errors", "sources: {a: {path: a.csv}}\nerrors: {tolerance: all}\n" + TO_DATABASE))
                .isEqualTo(TopicKind.ARCHIVE);
    }

    @Test
    void the_retention_in_the_file_stays_and_other_settings_leave_the_kind_open() throws IOException {
        String source = "sources: {a: {path: a.csv, key: id}}\n";

        assertThat(Expansion.of(folder, source + "topics: {a: {config: {retention.ms: 5}}}")
                        .topics()
                        .get("a")
                        .config())
                .isEqualTo(Map.of("retention.ms", "5"));
        assertThat(kind("a", source + "topics: {a: {partitions: 2, config: {segment.ms: 5}}}"))
                .isEqualTo(TopicKind.TABLE);
    }

    @Test
    void plain_connectors_and_jobs_get_kinds_for_the_topics_that_they_write() throws IOException {
        String yaml = """
                topics: {orders: {}, foreign: {}}
                connectors: {in: {connector.class: a.Source, topic: orders}}
                jobs: {enrich: {class: E}}
                """;

        assertThat(kind("orders", yaml)).isEqualTo(TopicKind.EVENTS);
        assertThat(kind("totals", yaml)).isEqualTo(TopicKind.TABLE);
        assertThat(kind("foreign", yaml)).isNull();
    }

    @Test
    void the_topics_of_a_history_keep_all_records() throws IOException {
        String history = "sinks: {out: {url: 'jdbc:sqlite:b.db', history: true}}\n";
        String mirror = "sources: {shop: {url: 'jdbc:sqlite:a.db', mirror: true%s}}\n";

        assertThat(kind("shop.a", mirror.formatted(", tables: [a]") + history)).isEqualTo(TopicKind.ARCHIVE);
        assertThat(createdBy("job-shop", mirror.formatted("") + history)).isEqualTo(TopicKind.ARCHIVE);
        assertThat(createdBy("job-shop", mirror.formatted(", config: {mirror.history: true}") + TO_DATABASE))
                .isEqualTo(TopicKind.ARCHIVE);
    }
}
