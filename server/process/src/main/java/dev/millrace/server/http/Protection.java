package dev.millrace.server.http;

import org.jspecify.annotations.Nullable;

/**
 * The security of a listener.
 *
 * @param https required for an {@code https} listener, and unused on others
 * @param gate null to admit all requests
 */
public record Protection(@Nullable Https https, @Nullable Gate gate) {

    public static final Protection NONE = new Protection(null, null);
}
