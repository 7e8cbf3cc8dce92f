/** Owns the exact conversions between the values of Java and their text. */
package dev.millrace.rows.value;
