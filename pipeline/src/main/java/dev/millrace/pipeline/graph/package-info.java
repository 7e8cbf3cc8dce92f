/** The parts of a pipeline, the topics between them, and their figures. */
package dev.millrace.pipeline.graph;
