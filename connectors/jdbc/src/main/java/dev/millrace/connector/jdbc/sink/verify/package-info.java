/**
 * Owns the work on the target database that happens outside the transactions in which the sink writes records: validation of the settings, row counts,
 * freshness, verification and repair.
 */
package dev.millrace.connector.jdbc.sink.verify;
