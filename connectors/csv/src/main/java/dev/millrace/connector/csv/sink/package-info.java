/** CSV as a format of sinks. */
package dev.millrace.connector.csv.sink;
