package dev.millrace.broker.coordinator;

/**
 * Gives effect handlers access to a loaded shard. Valid until the shard is stopped or loaded again.
 *
 * @param <C> the commands of the shard
 */
public interface ShardHandle<C> {

    /**
     * Sends a command to the shard. Ignored if the shard was stopped or loaded again: a loaded shard starts its
     * unfinished work by itself. Any thread.
     */
    void tell(C command);
}
