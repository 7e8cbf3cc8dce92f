/** Owns the steps of the sink: transactions that have rows together with their offsets. Start at {@code StepWriter}. */
package dev.millrace.connector.jdbc.sink.write;
