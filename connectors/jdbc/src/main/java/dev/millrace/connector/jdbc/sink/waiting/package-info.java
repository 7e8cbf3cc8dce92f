/** Holds the rows that a foreign key refuses for now, and writes them when their parents are there or their children gone. */
package dev.millrace.connector.jdbc.sink.waiting;
