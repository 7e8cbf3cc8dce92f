/** Owns the records of topics as people see them. The packages below it decode, read and send them. */
package dev.millrace.console.records;
