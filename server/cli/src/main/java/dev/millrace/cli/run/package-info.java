/** Runs a pipeline from its file to its summary: topics, connectors and jobs, progress, results. */
package dev.millrace.cli.run;
