/** Owns the Avro serde for Kafka's clients and for streams jobs. Start at {@code AvroSerde}. */
package dev.millrace.schemas.serde;
