/** Owns the connectors' model of values: logical types, text forms and exact conversions. Pure, and safe on any thread. */
package dev.millrace.connector.values;
