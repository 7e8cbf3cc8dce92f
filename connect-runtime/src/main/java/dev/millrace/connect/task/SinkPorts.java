package dev.millrace.connect.task;

import dev.millrace.connect.mirror.PartitionReader;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;

/**
 * The further means of a sink task that reads a mirror. They cost nothing before their first use.
 *
 * @param uncommittedReader creates a consumer without a group
 */
public record SinkPorts(Supplier<Consumer<byte[], byte[]>> uncommittedReader, PartitionReader records) {}
