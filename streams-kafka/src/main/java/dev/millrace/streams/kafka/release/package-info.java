/** Recognizes the release of Kafka on the class path, and hides the differences between the supported releases. */
package dev.millrace.streams.kafka.release;
