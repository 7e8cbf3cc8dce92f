/** A streams job as a connector: its config, its inspection, and its instances on a worker. */
package dev.millrace.pipeline.job;
