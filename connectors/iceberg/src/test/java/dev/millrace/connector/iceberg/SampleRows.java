package dev.millrace.connector.iceberg;

import static dev.millrace.rows.connect.ConnectTypes.builder;

import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.value.Dates;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;

/** Rows with all scalar types, nulls and extremes. */
final class SampleRows {

    /** The values of each column. The first is the usual one, and the sink refuses some others. */
    private static final Map<Schema, List<Object>> VALUES = new LinkedHashMap<>();

    static {
        column(SchemaBuilder.bool(), true, false);
        column(SchemaBuilder.int16(), (short) 1, Short.MIN_VALUE);
        column(SchemaBuilder.int64(), 1L, Long.MIN_VALUE);
        column(SchemaBuilder.float32(), -0.5f, Float.NaN, Float.NEGATIVE_INFINITY);
        column(SchemaBuilder.float64(), 0.1, Double.NaN, -0.0);
        column(SchemaBuilder.string(), "Größe 😀", "", "__debezium_unavailable_value");
        column(SchemaBuilder.bytes(), new byte[] {-1, 0}, new byte[0]);
        for (int precision : List.of(4, 18, 20, 38, 50)) {
            column(ConnectTypes.decimal(precision, 2), new BigDecimal("-99.99"), new BigDecimal("9999999999999999.99"));
        }
        column(builder(LogicalType.DATE), 20_000, -700_000);
        column(builder(LogicalType.MICRO_TIME), 1L, -1L);
        column(builder(LogicalType.CONNECT_TIMESTAMP), Dates.ofEpochDay(-1));
        column(builder(LogicalType.LOCAL_MICRO_TIMESTAMP), -1L, Long.MIN_VALUE);
        column(builder(LogicalType.NANO_TIMESTAMP), 1_000L, 1L);
        column(builder(LogicalType.UUID), "123e4567-e89b-12d3-a456-426614174000", "1-1-1-1-1");
        column(builder(LogicalType.JSON), "{}");
    }

    private SampleRows() {}

    private static void column(SchemaBuilder type, Object... values) {
        VALUES.put(type.optional().build(), List.of(values));
    }

    /** The first row has the usual values. From row 2,000 on, each 500 have the rare values of one column, and from row 11,000 on, ids repeat. */
    static List<Struct> flat(int count) {
        SchemaBuilder columns = SchemaBuilder.struct();
        VALUES.keySet().forEach(type -> columns.field("c" + columns.fields().size(), type));
        Schema schema = columns.field("id", Schema.INT32_SCHEMA).build();
        var random = new Random(1);
        List<Struct> rows = new ArrayList<>();
        for (int id = 0; id < count; id++) {
            Struct row = new Struct(schema).put("id", id % 11_000);
            for (Field field : schema.fields().subList(0, VALUES.size())) {
                List<Object> values = VALUES.get(field.schema());
                int choice = field.index() + 4 == id / 500 ? random.nextInt(values.size()) : 0;
                row.put(field, id > 0 && random.nextInt(5) == 0 ? null : values.get(choice));
            }
            rows.add(row);
        }
        return rows;
    }
}
