package dev.millrace.connector.jdbc;

import dev.millrace.connector.contract.Connection;
import dev.millrace.connector.contract.Entry;
import dev.millrace.connector.contract.SinkConnectorContract;
import dev.millrace.connector.contract.SourceConnectorContract;
import dev.millrace.connector.contract.Tombstones;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

@Tag("long")
class DuckDbContractTest {
    private final TestSink file = TestSink.on(TestDatabase.DUCKDB);

    @BeforeEach
    void createTable() {
        file.database.execute("create table contract (id int primary key, text varchar not null)");
    }

    @AfterEach
    void close() {
        file.close();
    }

    @Nested
    class AsSink extends SinkConnectorContract {
        @Override
        protected SinkConnector connector() {
            return new JdbcSinkConnector();
        }

        @Override
        protected Map<String, String> settings() {
            return Map.of(
                    "connection.url",
                    file.url,
                    "insert.mode",
                    "upsert",
                    "pk.mode",
                    "record_key",
                    "pk.fields",
                    "id",
                    "delete.enabled",
                    "true",
                    "retry.backoff.ms",
                    "1");
        }

        @Override
        protected Map<String, String> wrongSettings() {
            return Map.of("connection.url", file.url + ";temp_directory=spill");
        }

        @Override
        protected Connection connection() {
            return null;
        }

        @Override
        protected List<Entry> read() {
            return file.database
                    .select("from contract")
                    .map((row, context) -> new Entry(row.getInt(1), row.getString(2)))
                    .list();
        }

        @Override
        protected SinkRecord poison(TopicPartition partition, long offset) {
            Schema wrong = SchemaBuilder.struct()
                    .field("text", Schema.OPTIONAL_STRING_SCHEMA)
                    .build();
            return new SinkRecord(
                    partition.topic(), partition.partition(), Schema.INT32_SCHEMA, 3, wrong, new Struct(wrong), offset);
        }

        @Override
        protected Tombstones tombstones() {
            return Tombstones.DELETE;
        }
    }

    @Nested
    class AsSource extends SourceConnectorContract {
        @Override
        protected SourceConnector connector() {
            return new JdbcSourceConnector();
        }

        @Override
        protected Map<String, String> settings() {
            return new TestSource(file.url, "mode=incrementing", "batch.max.rows=3").settings;
        }

        @Override
        protected Map<String, String> wrongSettings() {
            return Map.of("mode", "all");
        }

        @Override
        protected Connection connection() {
            return null;
        }

        @Override
        protected void produce(int first, int count) {
            file.database.execute("insert into contract select *, '' from range(?, ?)", first, first + count);
        }

        @Override
        protected int number(SourceRecord record) {
            return ((Struct) record.value()).getInt32("id");
        }
    }
}
