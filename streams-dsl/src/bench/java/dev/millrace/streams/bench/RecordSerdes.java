package dev.millrace.streams.bench;

import com.sun.management.ThreadMXBean;
import dev.millrace.streams.record.stored.InferredSerde;
import dev.millrace.streams.record.stored.StoredClasses;
import dev.millrace.streams.record.topic.Format;
import dev.millrace.streams.record.topic.TopicFormat;
import dev.millrace.streams.serde.JsonSerde;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;

/** Prints the processor time and the allocation for writing and reading one value, beside Kafka's serdes and Jackson's databind. */
public final class RecordSerdes {

    private static final int CALLS = 300_000;
    private static final int ROUNDS = 5;
    private static final ThreadMXBean THREAD = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** A typical value. */
    public record Order(long id, long customerId, String country, BigDecimal amount, double weight, boolean paid) {}

    record Click(long id, Instant at) {}

    private RecordSerdes() {}

    public static void main(String[] arguments) {
        var inferred = new InferredSerde(StoredClasses.ofCaller(), false);
        var order = new Order(123_456, 7_890, "Germany", new BigDecimal("12.50"), 0.25, true);
        var click = new Click(1, Instant.ofEpochMilli(1_709_287_200_123L));
        measure("String, Kafka", Serdes.String(), "#millrace");
        measure("String, inferred", inferred, "#millrace");
        measure("Long, Kafka", Serdes.Long(), 123_456L);
        measure("Long, inferred", inferred, 123_456L);
        measure("Order, databind", JsonSerde.of(Order.class), order);
        measure("Order, inferred", inferred, order);
        for (Format format : Format.values()) {
            var topics = new TopicFormat(format, Map.of("schema.registry.url", "mock://bench"));
            measure("Order, " + format, topics.serde(Order.class, false), order);
            measure("Click, " + format, topics.serde(Click.class, false), click);
        }
    }

    private static <T> void measure(String name, Serde<T> serde, T value) {
        Serializer<T> writer = serde.serializer();
        Deserializer<T> reader = serde.deserializer();
        byte[] bytes = writer.serialize("topic", value);
        System.out.printf(
                "%-20s %4d bytes, write %s, read %s%n",
                name,
                bytes.length,
                cost(() -> writer.serialize("topic", value)),
                cost(() -> reader.deserialize("topic", bytes)));
    }

    /** Returns the figures of the last round. */
    private static String cost(Supplier<Object> call) {
        Object[] results = new Object[1024];
        long nanos = 0;
        long allocated = 0;
        for (int round = 0; round < ROUNDS; round++) {
            nanos = -THREAD.getCurrentThreadCpuTime();
            allocated = -THREAD.getCurrentThreadAllocatedBytes();
            for (int index = 0; index < CALLS; index++) {
                results[index % results.length] = call.get();
            }
            nanos += THREAD.getCurrentThreadCpuTime();
            allocated += THREAD.getCurrentThreadAllocatedBytes();
        }
        return String.format("%5d ns %5d bytes", nanos / CALLS, allocated / CALLS);
    }
}
