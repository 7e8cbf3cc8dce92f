package dev.millrace.pipeline.plan.shortform;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.pipeline.declaration.Format;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.declaration.PipelineText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortFormTest {

    private static final String AVRO = "dev.millrace.schemas.converter.AvroConverter";

    @TempDir
    Path folder;

    private Pipeline expand(String yaml) throws IOException {
        return Expansion.of(folder, yaml);
    }

    private Map<String, String> config(String part, String yaml) throws IOException {
        return expand(yaml).connectors().get("job-" + part);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            path: Größe 1.csv                             | input.path         | /p/Größe 1.csv
            path: ['../a,b.csv', '/x/*.{csv,tsv}']        | input.path         | /a\\,b.csv,/x/*.{csv,tsv}
            path: '${env:INPUT}', type: csv               | input.path         | ${env:INPUT}
            path: a.TSV.gz                                | csv.separator.char | 9
            path: a.csv, key: [Order No, line]            | schema.generation.key.fields | Order No,line
            path: a.csv, topic: raw                       | topic              | raw
            path: a.csv, config: {topic: mine}            | topic              | mine
            path: a.csv, where: x, config: {transforms: t} | transforms        | t,where
            path: a.csv, select: {Sum €: value.a}         | transforms.select1.set | value.`Sum €` = value.a
            path: a.csv, where: "value.a > value['b c'] && value.size() > 'value.d'", select: {e: value.a, f: value.e} | required.columns | a,b c
            path: a.csv, where: has(value.a) && value.a   | required.columns   |
            url: 'jdbc:sqlite:a.db?foreign_keys=on'       | connection.url     | jdbc:sqlite:/p/a.db?foreign_keys=on
            url: 'jdbc:sqlite:file:db/a.db'               | connection.url     | jdbc:sqlite:file:/p/db/a.db
            url: 'jdbc:sqlite::memory:'                   | connection.url     | jdbc:sqlite::memory:
            url: 'jdbc:h2:./a;USER=sa'                    | connection.url     | jdbc:h2:/p/a;USER=sa
            url: 'jdbc:h2:file:a'                         | connection.url     | jdbc:h2:file:/p/a
            url: 'jdbc:h2:mem:a'                          | connection.url     | jdbc:h2:mem:a
            url: 'jdbc:h2:tcp://db/a'                     | connection.url     | jdbc:h2:tcp://db/a
            url: 'jdbc:mariadb://db/a'                    | topic.prefix       | in.
            url: 'jdbc:mariadb://db/a', topic: raw        | topic.prefix       | raw.
            url: 'jdbc:mariadb://db/a', topic: raw_       | topic.prefix       | raw_
            url: 'jdbc:h2:a', config: {query: SELECT 1}   | topic.prefix       | in
            url: 'jdbc:h2:a', where: value.paid           | required.columns   | paid
            url: 'http://es:9200', tables: [a, 'b*']      | index.names        | a,b*
            type: datagen, path: cards.yaml               | description.file   | /p/cards.yaml
            type: social, key: user                       | transforms.key.fields | user
            type: io.debezium.connector.postgresql.PostgresConnector | topic.prefix | in
            type: FileStreamSource                        | topic              | in
            """)
    void a_source_sets(String keys, String setting, String value) throws IOException {
        assertThat(config("in", "sources: {in: {" + keys + "}}").get(setting)).isEqualTo(value);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            path: out/a.csv                  | output.path           | /p/out
            path: out/a.b.csv.gz             | file.name.template    | a.b{{suffix}}.csv.gz
            path: a.tsv                      | csv.separator.char    | 9
            path: out                        | file.name.template    | {{topic}}{{suffix}}.csv
            path: out, table: all            | file.name.template    | all{{suffix}}.csv
            url: jdbc:h2:b, table: x.y       | table.name.format     | x.y
            url: https://es, table: y        | index.name.format     | y
            type: a.Sink                     | topics                | in
            """)
    void a_sink_sets(String keys, String setting, String value) throws IOException {
        assertThat(config("out", "{sources: {in: {path: in.csv}}, sinks: {out: {" + keys + "}}}"))
                .containsEntry(setting, value);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sources: {a: {path: a.csv}, b: {url: jdbc:h2:b, cursor: at}}                   | true
            sources: {a: {path: a.csv}, b: {url: jdbc:h2:b, follow: true}}                 | false
            sources: {a: {path: in, config: {finished.path: /done}}}                       | false
            sources: {a: {type: social}}                                                   | false
            sources: {a: {type: io.debezium.Connector}}                                    | false
            sources: {a: {path: a.csv}}, finite: false                                     | false
            sources: {a: {path: a.csv}}, connectors: {b: {connector.class: CsvSource}}     | true
            sources: {a: {path: a.csv}}, connectors: {b: {connector.class: Unknown}}       | false
            connectors: {b: {connector.class: CsvSource}}                                  | false
            """)
    void a_pipeline_ends_unless_a_source_follows(String keys, boolean finite) throws IOException {
        assertThat(expand("{" + keys + "}").finite()).isEqualTo(finite);
    }

    @Test
    void a_prefix_begins_the_names_of_connectors() throws IOException {
        String parts = "sources: {in: {path: in.csv}}\nsinks: {out: {path: out}}\nconnector.prefix: ";

        assertThat(expand(parts + "''").connectors()).containsOnlyKeys("in", "out");
        assertThat(expand(parts + "eu.").connectors()).containsOnlyKeys("eu.in", "eu.out");
    }

    @Test
    void a_layout_takes_the_place_of_detection() throws IOException {
        Path layout = Files.writeString(folder.resolve("plain.yaml"), "fields: id,text");

        assertThat(config("in", "sources: {in: {path: in, key: id, layout: '" + layout + "'}}"))
                .containsEntry("fields", "id,text")
                .containsEntry("key.fields", "id")
                .doesNotContainKeys("schema.generation.enabled", "csv.null.field.indicator", "input.file.pattern");
    }

    @Nested
    class A_sink_reads {

        private static final String PARTS = """
                topics: {orders: , shop.more: }
                sources: {orders: {path: orders.csv}, shop: {url: jdbc:h2:shop}}
                jobs: {sum: {class: Sum}, join: {class: Join}}
                """;
        private static final List<String> TOPICS =
                List.of("orders", "shop.lines", "shop.users", "shopXusers", "sales-by-day", "joined");

        @ParameterizedTest
        @CsvSource(delimiter = '|', textBlock = """
                                   | shop.users sales-by-day joined
                shop               | shop.lines shop.users
                [sum, orders]      | orders sales-by-day
                shop.lines         | shop.lines
                ["shop.u*", "j*"]  | shop.users joined
                """)
        void by_its_from(String from, String topics) throws IOException {
            Map<String, String> sink =
                    config("out", PARTS + "sinks:\n  out:\n    path: out\n    from: " + (from == null ? "" : from));
            String regex = sink.getOrDefault(
                    "topics.regex", sink.getOrDefault("topics", "").replace(',', '|'));

            assertThat(TOPICS).filteredOn(topic -> topic.matches(regex)).containsExactly(topics.split(" "));
        }

        @Test
        void the_columns_that_its_source_then_requires() throws IOException {
            assertThat(config("in", """
                    sources: {in: {path: in.csv, select: {total: value.count}}}
                    sinks: {out: {path: out, where: value.total > value.limit}}
                    """)).containsEntry("required.columns", "count,limit");
        }
    }

    @Nested
    class Converters_are {

        private static final String MIXED = """
                sources: {orders: {path: a.csv}, other: {path: b.csv}}
                jobs: {sum: {class: Sum}}
                sinks: {old: {path: o, from: legacy}, sales: {path: s, from: [sum, other]}, copy: {path: c, from: orders}}
                connectors:
                  legacy: {connector.class: CsvSource, topic: legacy, value.converter: Mine, value.converter.x: y}
                  audit: {connector.class: Audit, topics: orders}
                """;

        @Test
        void those_of_avro_and_jobs_are_exactly_once() throws IOException {
            Pipeline pipeline = expand("{sources: {orders: {path: a.csv}}, jobs: {sum: {class: Sum}}}");

            assertThat(pipeline.format()).isEqualTo(Format.AVRO);
            assertThat(pipeline.connectors().get("job-orders")).containsEntry("key.converter", AVRO);
            assertThat(pipeline.jobs().get("sum").config()).containsEntry("processing.guarantee", "exactly_once_v2");
            assertThat(pipeline.topics()).containsOnlyKeys("orders", "sales-by-day");
        }

        @Test
        void those_of_the_connectors_with_the_same_topics() throws IOException {
            Pipeline pipeline = expand(MIXED);

            assertThat(pipeline.connectors().get("audit")).doesNotContainKey("value.converter");
            assertThat(pipeline.connectors().get("job-orders")).doesNotContainKey("value.converter");
            assertThat(pipeline.connectors().get("job-copy")).doesNotContainKey("value.converter");
            assertThat(pipeline.connectors().get("job-old"))
                    .containsEntry("value.converter", "Mine")
                    .containsEntry("value.converter.x", "y")
                    .doesNotContainKey("key.converter");
            assertThat(pipeline.connectors().get("job-sales")).containsEntry("value.converter", AVRO);
            assertThat(pipeline.jobs().get("sum").config()).containsEntry("format", "avro");
        }

        @Test
        void those_of_a_written_format() throws IOException {
            Pipeline pipeline = expand(MIXED + "format: json");

            for (String connector : List.of("audit", "job-orders", "job-sales")) {
                assertThat(pipeline.connectors().get(connector)).containsEntry("value.converter.schema.header", "true");
            }
        }
    }

    @Test
    void tolerated_errors_go_to_topics_that_the_summary_counts() throws IOException {
        Pipeline pipeline = expand("""
                sources: {orders: {path: a.csv, where: value.paid}}
                jobs: {sum: {class: Sum}}
                sinks: {out: {path: out}}
                errors: {tolerance: all}
                """);

        assertThat(pipeline.errors().deadLetterTopics()).containsExactly("job-malformed", "job-errors");
        assertThat(pipeline.connectors().get("job-orders"))
                .containsEntry("transforms.where.predicate", "set-aside")
                .containsEntry("predicates.set-aside.pattern", "job-malformed");
        assertThat(pipeline.topics().keySet()).containsAll(pipeline.errors().deadLetterTopics());
        assertThat(pipeline.connectors().get("job-out")).containsEntry("topics", "sales-by-day");
    }

    @Test
    void a_job_may_send_a_dead_letter_as_large_as_its_topic_takes() throws IOException {
        Pipeline pipeline = expand("""
                sources: {orders: {path: a.csv}}
                jobs: {sum: {class: Sum}}
                errors: {tolerance: all}
                """);

        assertThat(pipeline.jobs().get("sum").config())
                .containsEntry(
                        "max.request.size",
                        pipeline.topics().get("job-errors").config().get("max.message.bytes"));
    }

    @Test
    void a_key_that_is_computed_is_taken_after_the_expressions() throws IOException {
        Pipeline pipeline = expand("sources: {a: {path: a.csv, key: [shop, id], select: {id: value.nr + 1}}}");

        assertThat(pipeline.connectors().get("job-a"))
                .containsEntry("transforms", "select1,key")
                .containsEntry("transforms.key.fields", "shop,id")
                .containsEntry("required.columns", "nr,shop")
                .doesNotContainKey("schema.generation.key.fields");
    }

    @Test
    void the_text_of_an_expansion_reads_as_the_same_pipeline() throws IOException {
        Pipeline pipeline = expand("""
                sources:
                  orders: {path: a.csv, where: "value.a ==\\t'#: x'", select: {b: "1 +\\n 2"}, config: {x: "", y: "null", z: "$${a}"}}
                  shop: {url: "jdbc:sqlite:a.db"}
                jobs: {sum: {source: Sum.java, instances: 2, settings: {a: 010}}}
                sinks: {out: {url: "jdbc:sqlite:b.db", events: upsert}}
                errors: {tolerance: all}
                show: [{connection.url: "jdbc:sqlite:b.db", query: SELECT 1}]
                """);

        assertThat(pipeline.show().get(0).url()).isEqualTo("jdbc:sqlite:/p/b.db");
        assertThat(expand(PipelineText.of(pipeline, UnaryOperator.identity())))
                .usingRecursiveComparison()
                .ignoringFields("places")
                .isEqualTo(pipeline);
    }
}
