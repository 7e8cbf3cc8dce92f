/** Turns a declaration into topics and plain Connect configs, also for its jobs. */
package dev.millrace.pipeline.plan;
