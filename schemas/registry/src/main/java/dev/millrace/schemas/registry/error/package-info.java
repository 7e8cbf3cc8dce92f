/** Owns the refusals of the registry, with Confluent's error codes. */
package dev.millrace.schemas.registry.error;
