package dev.millrace.streams.state.table;

import org.jspecify.annotations.Nullable;

/**
 * A key with its value.
 *
 * @param value null only in a list of changes, for a deletion
 */
public record ByteRow(byte[] key, byte @Nullable [] value) {}
