/** Owns the types of values, and the named types of schemas with their conversions. */
package dev.millrace.rows.type;
