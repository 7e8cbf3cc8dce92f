package dev.millrace.schemas.converter;

import static dev.millrace.schemas.converter.TestTopic.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.contract.batch.BatchSchema;
import dev.millrace.rows.contract.batch.ColumnVector;
import dev.millrace.rows.contract.batch.RowBatch;
import dev.millrace.rows.contract.batch.SchemaAndRows;
import dev.millrace.rows.contract.batch.VectorType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.junit.jupiter.api.Test;

/** Compares the conversion of batches with that of single records. */
class BatchPlanTest {
    private static final int SEEDS = 1_500;
    private static final int ROWS = 6;

    private final TestTopic topic = new TestTopic();
    private final AvroConverter converter = topic.converter();

    @Test
    void writes_and_reads_random_rows_as_single_records_are() {
        Set<VectorType> covered = EnumSet.noneOf(VectorType.class);
        for (int seed = 0; seed < SEEDS; seed++) {
            var data = new RandomData(seed);
            BatchSchema schema = BatchSchema.of(seed % 3 == 0 ? data.schema(0) : data.struct(1));
            if (schema != null) {
                compare(schema, data, covered);
            }
        }
        assertThat(covered).containsExactly(VectorType.values());
    }

    private static void compare(BatchSchema schema, RandomData data, Set<VectorType> covered) {
        AvroConverter own = new TestTopic().converter();
        RowBatch rows = schema.newBatch(0);
        List<byte[]> expected = new ArrayList<>();
        for (int i = 0; i < ROWS; i++) {
            Object value = data.value(schema.schema());
            if (value != null && add(value, rows)) {
                expected.add(own.fromConnectData(NAME, schema.schema(), value));
            }
        }
        ColumnVector written = own.fromRows(NAME, new SchemaAndRows(schema, rows));
        if (written == null) {
            return;
        }
        Schema readSchema = own.toConnectData(NAME, expected.get(0)).schema();
        SchemaAndRows read = own.toRows(NAME, new RecordHeaders(), written, rows.size());
        assertThat(read.schema().schema()).isSameAs(readSchema);
        for (int row = 0; row < rows.size(); row++) {
            assertThat(written.copyOfBytes(row)).isEqualTo(expected.get(row));
            assertThat(read.value(row))
                    .isEqualTo(own.toConnectData(NAME, expected.get(row)).value());
        }
        IntStream.range(0, rows.width()).forEach(i -> covered.add(rows.column(i).type()));
    }

    private static boolean add(Object value, RowBatch rows) {
        if (value instanceof Struct struct) {
            return BatchSchema.add(struct, rows);
        }
        boolean fits = rows.column(0).set(rows.nextRow(), value);
        if (fits) {
            rows.keepRow();
        }
        return fits;
    }

    @Test
    void reads_a_damaged_record_as_a_single_one_is_read_or_leaves_its_batch() {
        byte[] whole = topic.write(TestTopic.row(
                "a",
                Schema.BOOLEAN_SCHEMA,
                true,
                "b",
                Schema.OPTIONAL_STRING_SCHEMA,
                "Größe",
                "c",
                Schema.INT8_SCHEMA,
                (byte) 100,
                "d",
                Decimal.schema(2),
                new BigDecimal("-1.50")));
        converter.toConnectData(NAME, whole);
        Random random = new Random(1);
        int left = 0;
        for (int i = 0; i < 2_000; i++) {
            byte[] damaged = Arrays.copyOf(whole, whole.length + random.nextInt(-1, 2));
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            SchemaAndRows read = converter.toRows(NAME, new RecordHeaders(), column(whole, damaged, whole), 3);
            if (read == null) {
                left++;
            } else {
                assertThat(read.value(1))
                        .isEqualTo(converter.toConnectData(NAME, damaged).value());
            }
        }
        assertThat(left).isBetween(1_000, 1_950);
    }

    @Test
    void leaves_a_batch_with_a_tombstone() {
        byte[] record = topic.write(Schema.INT64_SCHEMA, 1L);
        converter.toConnectData(NAME, record);

        assertThat(converter.toRows(NAME, new RecordHeaders(), column(record, record), 2))
                .isNotNull();
        assertThat(converter.toRows(NAME, new RecordHeaders(), column(record, null), 2))
                .isNull();
        assertThat(converter.toRows(NAME, new RecordHeaders(), column(null, record), 2))
                .isNull();
    }

    @Test
    void leaves_a_batch_with_a_missing_key() {
        BatchSchema schema = BatchSchema.of(Schema.OPTIONAL_INT64_SCHEMA);
        RowBatch rows = schema.newBatch(0);
        converter.fromConnectData(NAME, schema.schema(), 1L);
        add(1L, rows);
        assertThat(converter.fromRows(NAME, new SchemaAndRows(schema, rows))).isNotNull();

        add(null, rows);

        assertThat(converter.fromRows(NAME, new SchemaAndRows(schema, rows))).isNull();
    }

    @Test
    void takes_a_batch_whose_schema_equals_that_of_the_last_record() {
        Struct row = TestTopic.row("id", Schema.INT64_SCHEMA, 1L);
        BatchSchema equal =
                BatchSchema.of(TestTopic.row("id", Schema.INT64_SCHEMA, 2L).schema());
        RowBatch rows = equal.newBatch(0);
        add(row, rows);
        byte[] single = converter.fromConnectData(NAME, row.schema(), row);

        assertThat(converter.fromRows(NAME, new SchemaAndRows(equal, rows)).copyOfBytes(0))
                .isEqualTo(single);
    }

    private static ColumnVector column(byte[]... records) {
        var column = new ColumnVector(VectorType.BYTES, 0, records.length);
        IntStream.range(0, records.length).forEach(row -> column.set(row, records[row]));
        return column;
    }
}
