/** Adapts the schemas and structs of Connect. No other package uses Connect's classes. */
package dev.millrace.rows.connect;
