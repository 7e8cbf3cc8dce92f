package dev.millrace.streams.runtime;

import dev.millrace.streams.disk.MemoryBudget;
import dev.millrace.streams.runtime.input.HostedInput;
import org.jspecify.annotations.Nullable;

/**
 * The services of a process that runs instances of several applications, as a worker does.
 *
 * @param memory the budget of all applications that don't set {@code state.memory.max.bytes}; null for one each
 * @param instanceId a name that passes to this instance's successor in any process, which then ends its open transactions at once; null for
 *     the identity in {@code state.dir}
 * @param input null if the host offers no positions
 */
public record Hosting(
        @Nullable MemoryBudget memory,
        @Nullable String instanceId,
        @Nullable HostedInput input) {
    public static final Hosting NONE = new Hosting(null, null);

    public Hosting(@Nullable MemoryBudget memory, @Nullable String instanceId) {
        this(memory, instanceId, null);
    }
}
