/** The pipelines of a worker group as graphs: their parts, the topics between them, and their figures. */
package dev.millrace.console.graph;
