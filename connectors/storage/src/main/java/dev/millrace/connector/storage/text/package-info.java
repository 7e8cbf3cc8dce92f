/** The parts that formats of text share: charsets, names of columns, and formats of numbers and times. Pure. */
package dev.millrace.connector.storage.text;
