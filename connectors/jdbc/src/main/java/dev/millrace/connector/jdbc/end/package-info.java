/** Declares the type {@code jdbc} to pipelines. The facts about each database come from its dialect. */
package dev.millrace.connector.jdbc.end;
