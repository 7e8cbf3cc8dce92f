/** Owns the history of rows, as far as it is the same for all targets. */
package dev.millrace.rows.connect.history;
