package dev.millrace.streams.operator.relation;

import dev.millrace.streams.plan.relation.AggregateCall;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Joins texts, each behind its own delimiter, up to a little more than {@link AggregateCall#TEXT_LENGTH_MAX}. */
final class JoinedText {
    private final StringBuilder text = new StringBuilder();
    private boolean isEmpty = true;

    boolean hasRoom() {
        return text.length() <= AggregateCall.TEXT_LENGTH_MAX;
    }

    /** @param item ends with a text and its delimiter */
    void add(List<?> item) {
        text.append(isEmpty ? "" : Objects.toString(item.get(item.size() - 1), ""))
                .append(item.get(item.size() - 2));
        isEmpty = false;
    }

    @Nullable
    String result() {
        return isEmpty ? null : text.toString();
    }
}
