/** Owns the records of topics as people see them. It sends them, and the packages below it decode and read them. */
package dev.millrace.operations.records;
