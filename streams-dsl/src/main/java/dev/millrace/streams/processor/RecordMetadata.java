package dev.millrace.streams.processor;

/** The position of the input record that a task is processing. The offset is -1 for a record that has bypassed its repartition topic. */
public record RecordMetadata(String topic, int partition, long offset) {}
