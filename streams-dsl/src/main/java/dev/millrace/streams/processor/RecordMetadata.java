package dev.millrace.streams.processor;

/** The position of the input record that a task is processing. */
public record RecordMetadata(String topic, int partition, long offset) {}
