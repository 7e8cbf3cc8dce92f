package dev.millrace.connect.json;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.json.JsonConverter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures CPU time and allocation per record of six columns, beside Kafka's converter. Prints the figures and asserts nothing. */
@Tag("bench")
class JsonConverterBenchmark {

    private static final int ROWS = 1_000;
    private static final int RECORDS_PER_ROUND = 50_000;
    private static final int ROUNDS = 21;
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private static final Schema ORDER = SchemaBuilder.struct()
            .name("orders")
            .field("id", Schema.INT64_SCHEMA)
            .field("customer", Schema.OPTIONAL_STRING_SCHEMA)
            .field("amount", Decimal.builder(2).optional().build())
            .field("status", Schema.OPTIONAL_STRING_SCHEMA)
            .field("ordered_at", Timestamp.builder().optional().build())
            .field("note", Schema.OPTIONAL_STRING_SCHEMA)
            .build();

    @Test
    void writes_and_reads_orders() {
        measure("with schemas", new ExactJsonConverter(), true);
        measure("without schemas", new ExactJsonConverter(), false);
        measure("Kafka's, with schemas", new JsonConverter(), true);
        measure("Kafka's, without schemas", new JsonConverter(), false);
    }

    private static void measure(String name, JsonConverter converter, boolean schemas) {
        converter.configure(Map.of("schemas.enable", schemas), false);
        Struct[] orders = new Struct[ROWS];
        Arrays.setAll(orders, JsonConverterBenchmark::order);
        byte[][] records = new byte[ROWS][];
        Arrays.setAll(records, row -> converter.fromConnectData("orders", ORDER, orders[row]));
        print(name + ", write", row -> converter.fromConnectData("orders", ORDER, orders[row]));
        print(name + ", read", row -> converter.toConnectData("orders", records[row]));
    }

    private static Struct order(int row) {
        return new Struct(ORDER)
                .put("id", 1_000_000L + row)
                .put("customer", "customer-" + row)
                .put("amount", BigDecimal.valueOf(row * 97L, 2))
                .put("status", row % 3 == 0 ? "refunded" : "paid")
                .put("ordered_at", Timestamp.toLogical(Timestamp.SCHEMA, 1_767_225_600_000L + row * 1_000L))
                .put("note", "c4ca4238a0b923820dcc509a6f75" + (1_000 + row));
    }

    private static void print(String name, IntFunction<Object> conversion) {
        Object[] results = new Object[ROWS];
        long[] ns = new long[ROUNDS];
        long bytes = 0;
        for (int round = 0; round < ROUNDS; round++) {
            long startNs = THREADS.getCurrentThreadCpuTime();
            long startBytes = THREADS.getCurrentThreadAllocatedBytes();
            for (int i = 0; i < RECORDS_PER_ROUND; i++) {
                results[i % ROWS] = conversion.apply(i % ROWS);
            }
            ns[round] = THREADS.getCurrentThreadCpuTime() - startNs;
            bytes = THREADS.getCurrentThreadAllocatedBytes() - startBytes;
        }
        Arrays.sort(ns);
        System.out.printf(
                Locale.ROOT,
                "%-32s %5d ns  %5d bytes per record%n",
                name,
                ns[ROUNDS / 2] / RECORDS_PER_ROUND,
                bytes / RECORDS_PER_ROUND);
    }
}
