/** Owns the state that the sink stores in its target beside the rows: the offsets of its partitions, and the keys that each topic has written. */
package dev.millrace.connector.jdbc.sink.offset;
