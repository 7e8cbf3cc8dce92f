/** Owns the text of keys, values and headers: finds their format, decodes them exactly, and encodes them again. */
package dev.millrace.operations.records.format;
