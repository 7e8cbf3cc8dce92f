package dev.millrace.pipeline.declaration;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry under {@code sources:}, as the user typed it.
 *
 * @param follow null if it is not set
 */
public record Source(
        Endpoint endpoint,
        @Nullable String topic,
        List<String> tables,
        List<String> key,
        @Nullable Boolean follow,
        @Nullable String cursor,
        boolean mirror,
        @Nullable String every) {

    public boolean follows() {
        return Boolean.TRUE.equals(follow);
    }

    public Source withoutKey() {
        return new Source(endpoint, topic, tables, List.of(), follow, cursor, mirror, every);
    }

    /** Returns the source as its connector runs it. That of a mirror reads once for each comparison. */
    public Source asRead() {
        return mirror ? new Source(endpoint, topic, tables, key, null, cursor, true, every) : this;
    }

    /** Returns the name of its only topic. */
    public String topicName() {
        return topic == null ? endpoint.name() : topic;
    }

    /** Returns the beginning of its topics' names, with a separator at the end. */
    public String topicPrefix() {
        return topic != null && topic.matches(".*[._-]") ? topic : topicName() + ".";
    }
}
