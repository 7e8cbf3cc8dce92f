/** Owns the connectors' model of values: logical types, text forms and exact conversions; and their few words to a worker. Safe on any thread. */
package dev.millrace.connector.values;
