package dev.millrace.broker.metadata.command;

import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.jspecify.annotations.Nullable;

/** Deletes topics (DeleteTopics, key 20). Each topic succeeds or fails on its own. */
public record DeleteTopics(List<Reference> topics, ResponseCallback<List<Outcome>> callback)
        implements MetadataCommand {

    /**
     * A topic by name or by id.
     *
     * @param name null when the topic is named by its id
     * @param id zero when the topic is named by its name
     */
    public record Reference(@Nullable String name, Uuid id) {}

    /**
     * The result for one topic.
     *
     * @param error null on success
     */
    public record Outcome(
            @Nullable String name, Uuid id, @Nullable ApiException error) {}
}
