package dev.millrace.connect.task;

import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The place of a record in its topic, as the message of a sink or of the worker names it. */
public record RecordPosition(TopicPartition partition, long offset) {

    private static final Pattern IN_MESSAGE =
            Pattern.compile("(?:topic ([\\w.-]+) partition |record at ([\\w.-]+)-)(\\d{1,9}) offset (\\d{1,18})\\b");

    /** Returns the first position in a message. */
    public static Optional<RecordPosition> in(String message) {
        return IN_MESSAGE.matcher(message).results().findFirst().map(RecordPosition::of);
    }

    /** @param names gives the text in place of a position, or null to keep it */
    public static String replaceAll(String message, Function<RecordPosition, @Nullable String> names) {
        return IN_MESSAGE.matcher(message).replaceAll(match -> {
            String name = names.apply(of(match));
            return Matcher.quoteReplacement(name == null ? match.group() : name);
        });
    }

    private static RecordPosition of(MatchResult match) {
        String topic = match.group(1) == null ? match.group(2) : match.group(1);
        return new RecordPosition(
                new TopicPartition(topic, Integer.parseInt(match.group(3))), Long.parseLong(match.group(4)));
    }

    @Override
    public String toString() {
        return partition + "@" + offset;
    }
}
