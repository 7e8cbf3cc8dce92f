/** Owns the immutable values of the registry, and the JSON that the topic and the REST protocol share. */
package dev.millrace.schemas.registry.model;
