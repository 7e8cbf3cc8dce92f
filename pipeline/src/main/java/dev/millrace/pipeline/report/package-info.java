/** Checks the books of a run, and decides its result. */
package dev.millrace.pipeline.report;
