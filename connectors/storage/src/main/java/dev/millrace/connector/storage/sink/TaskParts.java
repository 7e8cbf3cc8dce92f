package dev.millrace.connector.storage.sink;

import java.util.function.LongSupplier;

/**
 * The parts that all partitions of a task share.
 *
 * @param owner the task's id, different for each start
 */
record TaskParts(SinkFormat format, String owner, RefusedRecords refused, MemoryLimit memory, LongSupplier clockMs) {}
