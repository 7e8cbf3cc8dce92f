package dev.millrace.connect.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.connect.worker.config.Secrets;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.rows.contract.Table;
import dev.millrace.rows.contract.TableConsumer;
import dev.millrace.rows.contract.TableSource;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceTask;
import org.junit.jupiter.api.Test;

class TableCheckTest {

    private static final String KAFKA = "org.apache.kafka.connect.transforms.";

    /** Describes the topics a and b. */
    public static final class Describing extends SourceConnector implements TableSource {

        @Override
        public List<Table> describe(Map<String, String> settings) {
            if (settings.containsKey("fail")) {
                throw new ConnectException("no answer");
            }
            Schema rows =
                    SchemaBuilder.struct().field("id", Schema.INT32_SCHEMA).build();
            return List.of(
                    new Table(new SinkRecord("a", settings.containsKey("divided") ? 3 : 0, null, null, rows, null, 0)),
                    new Table("b", null, rows).withMayBeEmpty(settings.containsKey("empty")));
        }

        @Override
        public void start(Map<String, String> settings) {}

        @Override
        public Class<? extends Task> taskClass() {
            return SourceTask.class;
        }

        @Override
        public List<Map<String, String>> taskConfigs(int max) {
            return List.of();
        }

        @Override
        public void stop() {}

        @Override
        public ConfigDef config() {
            return new ConfigDef();
        }

        @Override
        public String version() {
            return "1";
        }
    }

    /** Has a problem with each table. */
    public static final class Refusing extends SinkConnector implements TableConsumer {

        @Override
        public List<Problem> check(Map<String, String> settings, List<Table> tables) {
            if (settings.containsKey("fail")) {
                throw new ConnectException("no answer");
            }
            return tables.stream()
                    .map(Table::record)
                    .map(table -> table.topic()
                            + (table.valueSchema().field("id") == null ? " without id" : "")
                            + (table.originalKafkaPartition() > 0 ? " divided" : "")
                            + (table.keySchema() == null ? "" : " with a key"))
                    .map(line -> Problem.of(Code.TABLE_MISMATCH, line))
                    .toList();
        }

        @Override
        public void start(Map<String, String> settings) {}

        @Override
        public Class<? extends Task> taskClass() {
            return SinkTask.class;
        }

        @Override
        public List<Map<String, String>> taskConfigs(int max) {
            return List.of();
        }

        @Override
        public void stop() {}

        @Override
        public ConfigDef config() {
            return new ConfigDef();
        }

        @Override
        public String version() {
            return "1";
        }
    }

    private final Map<String, String> source = new HashMap<>(Map.of("connector.class", Describing.class.getName()));
    private final Map<String, String> sink =
            new HashMap<>(Map.of("connector.class", Refusing.class.getName(), "topics.regex", ".*"));

    private List<String> problems() throws IOException {
        return problems(name -> true);
    }

    private List<String> problems(Predicate<String> isNew) throws IOException {
        WorkerConfig worker = WorkerConfig.of(Map.of("bootstrap.servers", "127.0.0.1:1"));
        try (Plugins plugins =
                        Plugins.discover(List.of(), "service_load", getClass().getClassLoader());
                Secrets secrets = new Secrets(worker, plugins)) {
            return new TableCheck(worker, new ConfiguredPlugins(worker, plugins), secrets)
                    .problems(Map.of("in", source, "out", sink), isNew).stream()
                            .map(problem -> problem.severity() + " " + problem.connector() + ": " + problem.message())
                            .toList();
        }
    }

    private static void transform(Map<String, String> config, String type, String... settings) {
        config.put("transforms", "t");
        config.put("transforms.t.type", KAFKA + type);
        for (int i = 0; i < settings.length; i += 2) {
            config.put("transforms.t." + settings[i], settings[i + 1]);
        }
    }

    @Test
    void a_sink_sees_the_partition_of_a_description() throws IOException {
        source.put("divided", "");

        assertThat(problems()).contains("ERROR out: a divided");
    }

    @Test
    void lists_the_problems_of_all_tables_that_a_sink_reads() throws IOException {
        assertThat(problems()).containsExactly("ERROR out: a", "ERROR out: b");

        sink.remove("topics.regex");
        sink.put("topics", "b");

        assertThat(problems()).containsExactly("ERROR out: b");
    }

    @Test
    void a_sink_gets_the_keys_and_topics_that_transformations_give() throws IOException {
        transform(source, "ValueToKey", "fields", "id");
        transform(sink, "RegexRouter", "regex", "a", "replacement", "c");

        assertThat(problems()).containsExactly("ERROR out: c with a key", "ERROR out: b with a key");
    }

    @Test
    void a_table_whose_columns_may_change_is_not_checked() throws IOException {
        transform(source, "ExtractField$Value", "field", "id", "predicate", "p");
        source.putAll(Map.of(
                "predicates",
                "p",
                "predicates.p.type",
                KAFKA + "predicates.TopicNameMatches",
                "predicates.p.pattern",
                "a"));

        assertThat(problems()).containsExactly("ERROR out: b");
    }

    @Test
    void an_empty_table_refuses_nothing() throws IOException {
        source.put("empty", "");

        assertThat(problems()).containsExactly("ERROR out: a", "WARNING out: b");
    }

    @Test
    void records_without_their_schemas_are_not_checked() throws IOException {
        source.put("value.converter", "org.apache.kafka.connect.json.JsonConverter");
        source.put("value.converter.schemas.enable", "false");

        assertThat(problems()).isEmpty();
    }

    @Test
    void connectors_that_run_already_are_not_compared() throws IOException {
        assertThat(problems(name -> false)).isEmpty();
        assertThat(problems("in"::equals)).hasSize(2);
    }

    @Test
    void a_failed_check_refuses_nothing() throws IOException {
        sink.put("fail", "");
        assertThat(problems()).containsExactly("WARNING out: its tables are not checked before the start: no answer");

        source.put("fail", "");
        assertThat(problems()).isEmpty();
    }

    @Test
    void a_sink_gets_the_new_names_of_fields() throws IOException {
        transform(source, "ReplaceField$Value", "renames", "id:number");

        assertThat(problems()).containsExactly("ERROR out: a without id", "ERROR out: b without id");
    }
}
