/** Owns the client of a schema registry, and Confluent's wire format. Start at {@code TopicSchemas}. */
package dev.millrace.schemas.client;
