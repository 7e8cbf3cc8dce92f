/** Helpers for the tasks of source and sink: their share of the heap, and their warnings. */
package dev.millrace.connector.elasticsearch.task;
