/** Reads the batches that Kafka's consumer has fetched, without an object for each record. */
package dev.millrace.rows.consumer;
