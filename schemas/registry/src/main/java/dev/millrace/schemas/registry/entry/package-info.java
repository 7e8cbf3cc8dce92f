/** Owns the format of the topic: the keys and values of Confluent's {@code _schemas}. */
package dev.millrace.schemas.registry.entry;
