/** Owns the reading of a topic: from its end or from a position, in the order of time, with a filter and a cursor. */
package dev.millrace.operations.records.read;
