package dev.millrace.schemas.registry.log;

import org.jspecify.annotations.Nullable;

/**
 * A record of the registry's topic.
 *
 * @param value null for a tombstone
 */
public record Entry(byte[] key, byte @Nullable [] value) {}
