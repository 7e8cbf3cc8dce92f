package dev.millrace.schemas.converter;

import static dev.millrace.schemas.client.WireFormat.PREFIX_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.schemas.client.MemoryRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Prints the CPU time and the allocation for a row of six columns, beside Avro's own writer and reader. These do less: their
 * text and decimals stay bytes.
 */
@Tag("bench")
class ConverterBenchmark {

    private static final int ROWS = 1_000;
    private static final int RECORDS_PER_ROUND = 500_000;
    private static final int ROUNDS = 7;
    private static final String TOPIC = "orders";

    private static final Schema ORDER = SchemaBuilder.struct()
            .name("orders")
            .field("id", Schema.INT64_SCHEMA)
            .field("customer", Schema.OPTIONAL_STRING_SCHEMA)
            .field("amount", Decimal.builder(2).optional().build())
            .field("status", Schema.OPTIONAL_STRING_SCHEMA)
            .field(
                    "ordered_at",
                    ConnectTypes.builder(LogicalType.MICRO_TIMESTAMP).optional().build())
            .field("note", Schema.OPTIONAL_STRING_SCHEMA)
            .build();

    @FunctionalInterface
    private interface Step {
        Object apply(int row) throws IOException;
    }

    @Test
    void writes_and_reads_rows() throws IOException {
        var converter = new AvroConverter();
        converter.configure(Map.of("schema.registry.url", "mock://bench"), false);
        var headers = new RecordHeaders();
        Struct[] rows = new Struct[ROWS];
        Arrays.setAll(rows, ConverterBenchmark::order);

        Object[] records = measure("converter writes", i -> converter.fromConnectData(TOPIC, headers, ORDER, rows[i]));
        Object[] structs = measure(
                "converter reads",
                i -> converter
                        .toConnectData(TOPIC, headers, (byte[]) records[i])
                        .value());
        assertThat(structs).isEqualTo(rows);

        var avro = new org.apache.avro.Schema.Parser()
                .parse(MemoryRegistry.named("bench").byId(1).text());
        var reader = new GenericDatumReader<>(avro);
        BinaryDecoder decoder = DecoderFactory.get().binaryDecoder(new byte[0], null);
        Object[] generic = measure("Avro reads", i -> {
            byte[] record = (byte[]) records[i];
            return reader.read(
                    null,
                    DecoderFactory.get().binaryDecoder(record, PREFIX_BYTES, record.length - PREFIX_BYTES, decoder));
        });

        var writer = new GenericDatumWriter<>(avro);
        var bytes = new ByteArrayOutputStream();
        BinaryEncoder encoder = EncoderFactory.get().binaryEncoder(bytes, null);
        Object[] again = measure("Avro writes", i -> {
            bytes.reset();
            bytes.write((byte[]) records[i], 0, PREFIX_BYTES);
            writer.write(generic[i], encoder);
            encoder.flush();
            return bytes.toByteArray();
        });
        assertThat(again).isEqualTo(records);
    }

    private static Struct order(int row) {
        long id = 1_000_000L + row;
        return new Struct(ORDER)
                .put("id", id)
                .put("customer", "customer-" + id % 9973)
                .put("amount", BigDecimal.valueOf(id * 97 % 100_000, 2))
                .put("status", List.of("paid", "open", "refunded").get(row % 3))
                .put("ordered_at", (1_767_225_600 + id) * 1_000_000)
                .put("note", new UUID(id, ~id).toString().replace("-", ""));
    }

    /** Returns the step's result for each row. */
    private static Object[] measure(String name, Step step) throws IOException {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        Object[] results = new Object[ROWS];
        long[] cpuNs = new long[ROUNDS];
        long allocatedBytes = 0;
        for (int round = 0; round < ROUNDS; round++) {
            long startBytes = threads.getCurrentThreadAllocatedBytes();
            long startNs = threads.getCurrentThreadCpuTime();
            for (int i = 0; i < RECORDS_PER_ROUND; i++) {
                results[i % ROWS] = step.apply(i % ROWS);
            }
            cpuNs[round] = threads.getCurrentThreadCpuTime() - startNs;
            allocatedBytes = threads.getCurrentThreadAllocatedBytes() - startBytes;
        }
        long firstNs = cpuNs[0];
        Arrays.sort(cpuNs);
        System.out.printf(
                Locale.ROOT,
                "%-16s %,5d ns and %,5d bytes per record; %,5d ns in the first round%n",
                name,
                cpuNs[ROUNDS / 2] / RECORDS_PER_ROUND,
                allocatedBytes / RECORDS_PER_ROUND,
                firstNs / RECORDS_PER_ROUND);
        return results;
    }
}
