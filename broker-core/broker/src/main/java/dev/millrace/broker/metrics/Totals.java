package dev.millrace.broker.metrics;

/** The counts of a node since its start. Records and bytes are those of clients, without Kafka's internal topics. */
public record Totals(long recordsIn, long recordsOut, long bytesIn, long bytesOut, long requests) {}
