package dev.millrace.connector.storage.sink;

import java.util.function.LongSupplier;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.jspecify.annotations.Nullable;

/**
 * The parts that all partitions of a task share.
 *
 * @param owner the task's id, different for each start
 * @param reporter null when the worker takes no failed records
 */
record TaskParts(
        SinkFormat format,
        String owner,
        @Nullable ErrantRecordReporter reporter,
        MemoryLimit memory,
        LongSupplier clockMs) {}
