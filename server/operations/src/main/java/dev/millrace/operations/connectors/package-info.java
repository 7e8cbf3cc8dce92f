/** Summarizes the connectors of a worker, and previews their records. */
package dev.millrace.operations.connectors;
