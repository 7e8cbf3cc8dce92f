/** Summarizes the connectors of a worker, and previews their records. */
package dev.millrace.console.connectors;
