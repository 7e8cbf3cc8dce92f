/** Checks the targets of running sinks in the background: deletes former rows, scrubs tables, and verifies the tables in doubt. */
package dev.millrace.pipeline.operate.maintenance;
