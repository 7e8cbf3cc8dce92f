package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.contract.batch.BatchSchema;
import dev.millrace.rows.contract.batch.ColumnarSinkRecords;
import dev.millrace.rows.contract.batch.RowBatch;
import dev.millrace.rows.contract.batch.SchemaAndRows;
import dev.millrace.rows.type.LogicalType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the tables, refusals and offsets after columnar batches with those after single records. Each odd value has a batch of its own. */
@Tag("long")
class SinkBatchesTest {

    private static final int BATCH = 250;
    private static final Schema TEXT = Schema.OPTIONAL_STRING_SCHEMA;
    private static final Schema MOMENT = Timestamp.builder().optional().build();

    private record Column(String type, Schema schema, List<?> usual, List<?> odd) {}

    private static final List<Column> COLUMNS = List.of(
            new Column("boolean", Schema.OPTIONAL_BOOLEAN_SCHEMA, List.of(true, false), List.of()),
            new Column("smallint", Schema.OPTIONAL_INT32_SCHEMA, List.of(-32768, 32767), List.of(32768)),
            new Column("int", Schema.OPTIONAL_INT8_SCHEMA, List.of(Byte.MIN_VALUE), List.of()),
            new Column("bigint", Schema.OPTIONAL_INT64_SCHEMA, List.of(Long.MIN_VALUE, Long.MAX_VALUE), List.of()),
            new Column("bigint", TEXT, List.of("0", "-999999999999999999"), List.of("007", "1.0", "")),
            new Column(
                    "real", Schema.OPTIONAL_FLOAT32_SCHEMA, List.of(1.5f, -0f, Float.NaN, Float.MIN_VALUE), List.of()),
            new Column(
                    "double precision",
                    Schema.OPTIONAL_FLOAT64_SCHEMA,
                    List.of(0.1, -0d, Double.NEGATIVE_INFINITY),
                    List.of()),
            new Column(
                    "numeric(9,2)",
                    Decimal.builder(2).optional().build(),
                    List.of(new BigDecimal("0.00"), new BigDecimal("-9999999.99")),
                    List.of(new BigDecimal("10000000.00"))),
            new Column("numeric(12,5)", TEXT, List.of("10000", "-0.00001", "1.5"), List.of("0.000001", "NaN")),
            new Column("varchar(3)", TEXT, List.of("", "a\t\\", "é"), List.of("ééé", "abc ", "a\0")),
            new Column("char(3)", TEXT, List.of("a", "a  "), List.of("é ")),
            new Column("text", TEXT, List.of("😀", "\\N"), List.of("__debezium_unavailable_value")),
            new Column("bytea", Schema.OPTIONAL_BYTES_SCHEMA, List.of(new byte[0], new byte[] {0, -1}), List.of()),
            new Column(
                    "uuid",
                    TEXT,
                    List.of("0e37df36-f698-11e6-8dd4-cb9ced3df976"),
                    List.of("0e37df36f69811e68dd4cb9ced3df976")),
            new Column(
                    "date",
                    ConnectTypes.builder(LogicalType.DATE).optional().build(),
                    List.of(-719_162, -1, 2_932_896),
                    List.of(Integer.MAX_VALUE)),
            new Column(
                    "timestamp",
                    MOMENT,
                    List.of(new Date(-1), new Date(-62_135_596_800_000L)),
                    List.of(new Date(1L << 50))),
            new Column("timestamp(0)", MOMENT, List.of(new Date(1_000)), List.of(new Date(1))),
            new Column(
                    "timestamp",
                    TEXT,
                    List.of("1969-12-31 23:59:59.999999", "2024-02-29T00:00:00+05:30"),
                    List.of("infinity", "2024-01-01 00:00:00.0000001")),
            new Column(
                    "timestamptz",
                    ConnectTypes.builder(LogicalType.ZONED_TIMESTAMP).optional().build(),
                    List.of("0001-01-01T00:00:00Z", "2024-01-01T10:00:00.5-01:00"),
                    List.of()));

    private final BatchSchema values = BatchSchema.of(schema());
    private int recordsMade;

    private static Schema schema() {
        SchemaBuilder struct = SchemaBuilder.struct().field("id", Schema.INT64_SCHEMA);
        IntStream.range(0, COLUMNS.size())
                .forEach(i -> struct.field("c" + i, COLUMNS.get(i).schema()));
        return struct.build();
    }

    @ParameterizedTest
    @CsvSource({"POSTGRESQL,false,UTC", "POSTGRESQL,true,UTC", "POSTGRESQL,true,Asia/Tokyo", "DUCKDB,true,UTC"})
    void batches_leave_the_target_as_single_records_do(TestDatabase kind, boolean hasKeys, String zone) {
        assertThat(write(kind, hasKeys, zone, batch -> batch))
                .containsExactlyElementsOf(write(kind, hasKeys, zone, List::copyOf));
    }

    private List<String> write(TestDatabase kind, boolean hasKeys, String zone, UnaryOperator<List<SinkRecord>> form) {
        try (TestSink sink = withTable(kind)) {
            Worker worker = Worker.tolerant();
            JdbcSinkTask task = sink.start(worker, "pk.mode", "auto", "insert.mode", "upsert", "db.timezone", zone);
            int number = 0;
            while (number < 4) {
                put(task, form.apply(batch(number++, hasKeys, row -> {})));
            }
            for (int column = 0; column < COLUMNS.size(); column++) {
                String field = "c" + column;
                for (Object odd : COLUMNS.get(column).odd()) {
                    put(task, form.apply(batch(number++, hasKeys, row -> row.put(field, odd))));
                    put(task, form.apply(batch(number++, hasKeys, row -> {}))); // Has a refused batch written again.
                }
            }
            put(task, form.apply(batch(number, hasKeys, row -> row.put("id", row.getInt64("id") - 1))));
            task.flush(Map.of());

            assertThat(worker.reasons).isNotEmpty();
            List<String> outcome = new ArrayList<>(sink.texts("SELECT CAST(orders AS text) FROM orders ORDER BY id"));
            outcome.addAll(worker.reasons);
            outcome.addAll(sink.texts("SELECT * FROM millrace_sink_offsets"));
            return outcome;
        }
    }

    private static void put(JdbcSinkTask task, List<SinkRecord> batch) {
        task.put(batch);
        task.preCommit(Map.of());
    }

    @Test
    void a_step_of_batches_makes_few_records_and_is_committed_whole() {
        try (TestSink sink = withTable(TestDatabase.POSTGRESQL)) {
            Worker worker = Worker.strict();
            JdbcSinkTask task = sink.start(worker, "pk.mode", "auto", "insert.mode", "upsert");
            task.put(batch(0, true, row -> {}));
            var step = new TestStep(List.of(), 0);
            worker.step = step;
            recordsMade = 0;

            IntStream.range(1, 199).forEach(number -> task.put(batch(number, true, row -> {})));
            assertThat(sink.texts("SELECT count(*) FROM orders")).containsExactly("250");
            step.isLastBatch = true;
            task.put(List.copyOf(batch(199, true, row -> {})));

            assertThat(sink.texts("SELECT count(*) FROM orders")).containsExactly("50000");
            assertThat(recordsMade).isLessThan(5_000);
        }
    }

    private static TestSink withTable(TestDatabase kind) {
        TestSink sink = TestSink.on(kind);
        sink.database.execute(IntStream.range(0, COLUMNS.size())
                .mapToObj(i -> "c" + i + " " + COLUMNS.get(i).type())
                .collect(Collectors.joining(", ", "CREATE TABLE orders (id bigint PRIMARY KEY, ", ")")));
        return sink;
    }

    /** @param change is applied to one row */
    private ColumnarSinkRecords batch(int number, boolean hasKeys, Consumer<Struct> change) {
        Random random = new Random(number);
        RowBatch rows = values.newBatch(BATCH);
        long first = (long) number * BATCH;
        for (int row = 0; row < BATCH; row++) {
            Struct value = new Struct(values.schema()).put("id", first + row);
            for (int i = 0; i < COLUMNS.size(); i++) {
                List<?> usual = COLUMNS.get(i).usual();
                value.put("c" + i, random.nextInt(4) == 0 ? null : usual.get(random.nextInt(usual.size())));
            }
            if (row == BATCH / 2) {
                change.accept(value);
            }
            assertThat(BatchSchema.add(value, rows)).isTrue();
        }
        SchemaAndRows keys =
                hasKeys ? new SchemaAndRows(BatchSchema.of(Schema.INT64_SCHEMA), rows.select(IntStream.of(0))) : null;
        return new ColumnarSinkRecords(keys, new SchemaAndRows(values, rows), row -> {
            recordsMade++;
            return Worker.record(
                    first + row,
                    hasKeys ? Schema.INT64_SCHEMA : null,
                    hasKeys ? keys.value(row) : null,
                    values.schema(),
                    values.value(rows, row));
        });
    }
}
