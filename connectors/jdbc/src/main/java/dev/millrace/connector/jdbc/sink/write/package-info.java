/** Owns the steps of the sink: transactions that write rows together with their records' offsets. Start at {@code StepWriter}. */
package dev.millrace.connector.jdbc.sink.write;
