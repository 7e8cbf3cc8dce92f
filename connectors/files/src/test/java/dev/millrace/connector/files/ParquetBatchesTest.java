package dev.millrace.connector.files;

import static dev.millrace.rows.connect.ConnectTypes.builder;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.contract.TableSourceTask;
import dev.millrace.rows.contract.batch.BatchSchema;
import dev.millrace.rows.contract.batch.ColumnarSinkRecords;
import dev.millrace.rows.contract.batch.RowBatch;
import dev.millrace.rows.contract.batch.SchemaAndRows;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.value.Dates;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the files and records of batches with those of single rows. */
class ParquetBatchesTest {
    private static final int POLLS = 30;
    private static final int POLL_ROWS = 70;

    /** The values of each column. The first is the usual one, and the sink refuses some others. */
    private static final Map<Schema, List<Object>> VALUES = new LinkedHashMap<>();

    static {
        column(SchemaBuilder.bool(), true, false);
        column(SchemaBuilder.int8(), (byte) 1, Byte.MIN_VALUE);
        column(SchemaBuilder.int16(), (short) 1, Short.MIN_VALUE);
        column(SchemaBuilder.int32(), 1, Integer.MIN_VALUE);
        column(SchemaBuilder.int64(), 1L, Long.MIN_VALUE, Long.MAX_VALUE);
        column(SchemaBuilder.float32(), -0.5f, Float.NaN, -0.0f, Float.NEGATIVE_INFINITY);
        column(SchemaBuilder.float64(), 0.1, Double.NaN, -0.0, Double.MAX_VALUE);
        column(SchemaBuilder.string(), "Größe 😀", "", "__debezium_unavailable_value");
        column(SchemaBuilder.bytes(), new byte[] {-1, 0}, new byte[0]);
        for (int precision : List.of(4, 17, 30, 50)) {
            column(
                    ConnectTypes.decimal(precision, 2),
                    new BigDecimal("-99.99"),
                    new BigDecimal("100.00"),
                    new BigDecimal("-9999999999999999.99"));
        }
        column(ConnectTypes.decimal(5, -2), new BigDecimal("1e2"));
        column(builder(LogicalType.CONNECT_DATE), Dates.ofEpochDay(-1), Dates.ofEpochDay(Integer.MAX_VALUE));
        column(builder(LogicalType.CONNECT_TIME), Dates.ofEpochDay(0), Dates.ofEpochDay(1));
        column(builder(LogicalType.CONNECT_TIMESTAMP), Dates.ofEpochDay(-1));
        column(builder(LogicalType.DATE), 20_000, -2_000_000_000);
        column(builder(LogicalType.LOCAL_MICRO_TIMESTAMP), -1L, Long.MIN_VALUE, 9_223_372_036_825_200_000L);
        column(builder(LogicalType.NANO_TIMESTAMP), 1L, -9_000_000_000_000_000_000L);
        column(builder(LogicalType.MICRO_TIME), 1L, -1L);
        column(builder(LogicalType.MICRO_DURATION), -1L);
        column(builder(LogicalType.ZONED_TIMESTAMP), "2024-03-01T10:15:30Z", "infinity");
        column(builder(LogicalType.UUID), "123e4567-e89b-12d3-a456-426614174000", "x");
        column(builder(LogicalType.JSON), "{}", "{");
        column(builder(LogicalType.BITS), new byte[] {1, 2}, new byte[0]);
    }

    private final List<SinkRecord> records = records();
    private int madeRecords;

    @TempDir
    Path folder;

    private static void column(SchemaBuilder type, Object... values) {
        VALUES.put(type.optional().build(), List.of(values));
    }

    /** Each poll has the rare values of one column. */
    private static List<SinkRecord> records() {
        SchemaBuilder columns = SchemaBuilder.struct();
        VALUES.keySet().forEach(type -> columns.field("c" + columns.fields().size(), type));
        Schema schema = columns.field("id", Schema.INT32_SCHEMA).build();
        Random random = new Random(1);
        List<Struct> rows = new ArrayList<>();
        for (int id = 0; id < POLLS * POLL_ROWS; id++) {
            Struct row = new Struct(schema).put("id", id);
            for (Field field : schema.fields().subList(0, VALUES.size())) {
                List<Object> values = VALUES.get(field.schema());
                int choice = field.index() + 1 == id / POLL_ROWS ? random.nextInt(values.size()) : 0;
                row.put(field, random.nextInt(5) == 0 ? null : values.get(choice));
            }
            rows.add(row);
        }
        return Worker.records(rows);
    }

    @ParameterizedTest
    @CsvSource({
        "parquet.block.size,100000000,false",
        "parquet.block.size,100000000,true",
        "parquet.block.size,50000,false",
        "file.max.records,700,false"
    })
    void the_sink_writes_the_same_files_and_refuses_the_same_rows(String setting, String value, boolean isSpooled)
            throws IOException {
        List<String> refused = write("single", false, isSpooled, setting, value);

        assertThat(write("batches", true, isSpooled, setting, value))
                .isNotEmpty()
                .isEqualTo(refused);

        assertThat(madeRecords).isLessThan(records.size() / 2);
        List<String> files = Worker.files(folder.resolve("single"));
        assertThat(Worker.files(folder.resolve("batches"))).isNotEmpty().isEqualTo(files);
        for (String file : files) {
            assertThat(folder.resolve("batches").resolve(file))
                    .hasSameBinaryContentAs(folder.resolve("single").resolve(file));
        }
    }

    @Test
    void the_sink_skips_a_batch_that_comes_again() throws InterruptedException {
        SinkTask task = new Worker().start(new ParquetSinkConnector(), folder);
        for (int from : List.of(0, POLL_ROWS, POLL_ROWS, POLL_ROWS + 10)) {
            task.put(columnar(records.subList(from, from + POLL_ROWS)));
        }
        task.stop();

        assertThat(new Worker().read(new ParquetSourceConnector(), folder)).hasSize(2 * POLL_ROWS + 10);
    }

    @Test
    void the_source_has_the_same_records_and_offsets() throws InterruptedException {
        Schema schema = SchemaBuilder.struct()
                .field("amount", ConnectTypes.decimal(38, 0).build())
                .build();
        List<Struct> rows = IntStream.range(0, 3_000)
                .mapToObj(i -> new Struct(schema).put("amount", BigDecimal.TEN.pow(i % 21)))
                .toList();
        new Worker().write(new ParquetSinkConnector(), folder, rows, "parquet.block.size", 5_000);
        var task = (TableSourceTask) new Worker().start(new ParquetSourceConnector(), folder);
        task.preferBatches();

        List<SourceRecord> read = Worker.drain(task);
        task.stop();

        assertThat(read).hasSameSizeAs(rows).isEqualTo(new Worker().read(new ParquetSourceConnector(), folder));
    }

    private List<String> write(String name, boolean inBatches, boolean isSpooled, Object... settings) {
        var worker = new Worker();
        SinkTask task = worker.start(new ParquetSinkConnector(), folder.resolve(name), settings);
        if (isSpooled) { // The file of another partition takes the only stream.
            task.open(List.of(new TopicPartition("rows", 1)));
            task.put(List.of(new SinkRecord(
                    "rows",
                    1,
                    null,
                    null,
                    records.get(0).valueSchema(),
                    records.get(0).value(),
                    0)));
        }
        for (int from = 0; from < records.size(); from += POLL_ROWS) {
            List<SinkRecord> poll = records.subList(from, from + POLL_ROWS);
            task.put(inBatches ? columnar(poll) : poll);
        }
        task.stop();
        return worker.refusals;
    }

    private ColumnarSinkRecords columnar(List<SinkRecord> poll) {
        BatchSchema schema = BatchSchema.of(poll.get(0).valueSchema());
        RowBatch rows = schema.newBatch(0);
        poll.forEach(record ->
                assertThat(BatchSchema.add((Struct) record.value(), rows)).isTrue());
        return new ColumnarSinkRecords(null, new SchemaAndRows(schema, rows), row -> {
            madeRecords++;
            return poll.get(row);
        });
    }
}
