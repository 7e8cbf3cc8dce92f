/** Extends Kafka's producer: appends blocks of records to its batches, and works around a fault in its splitting of those. */
package dev.millrace.rows.producer;
