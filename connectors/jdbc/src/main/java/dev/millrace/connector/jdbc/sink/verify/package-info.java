/** Owns the checks of the target from outside its steps: validation, row counts, freshness, verification and repair. */
package dev.millrace.connector.jdbc.sink.verify;
