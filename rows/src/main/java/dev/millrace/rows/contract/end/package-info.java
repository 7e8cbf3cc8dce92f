/**
 * Owns the declarations of ends, which are the types of a pipeline's sources and sinks. A plugin lists its {@code SourceEnd} and its
 * {@code SinkEnd} in the service file of {@code ConnectorEnd}. Pipelines, commands and workers learn all about a connector from there.
 */
package dev.millrace.rows.contract.end;
