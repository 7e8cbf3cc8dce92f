/** Finds the end of the input: the moment at which all parts have processed all records. */
package dev.millrace.pipeline.end;
