/** The metrics of Kafka Streams for the client, its threads and their tasks. Tasks count in plain fields, and their thread publishes the counts. */
package dev.millrace.streams.kafka.metrics;
