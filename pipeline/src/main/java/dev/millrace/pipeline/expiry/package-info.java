/** Deletes the events of pipelines when they are old and all parts have read them. */
package dev.millrace.pipeline.expiry;
