/** Expands {@code sources:} and {@code sinks:} into topics and plain connectors. Pure: it opens no file and no connection. */
package dev.millrace.pipeline.plan.shortform;
