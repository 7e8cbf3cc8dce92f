/** Owns the workaround for a fault of Kafka's producer, which sources and jobs share. */
package dev.millrace.rows.producer;
