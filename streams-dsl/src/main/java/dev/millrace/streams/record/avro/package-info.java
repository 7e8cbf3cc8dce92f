/** Reads and writes records as Avro with a schema registry. No other package uses Avro's classes, so they load only for Avro. */
@IoShell
package dev.millrace.streams.record.avro;

import dev.millrace.streams.purity.IoShell;
