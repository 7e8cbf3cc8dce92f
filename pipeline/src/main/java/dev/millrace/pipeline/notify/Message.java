package dev.millrace.pipeline.notify;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.millrace.pipeline.Plural;
import dev.millrace.rows.contract.problem.Code;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The body of a post. Slack and Mattermost show {@code text}; the other fields are for programs. */
record Message(String text, String pipeline, List<Entry> events) {

    /** Keeps the text below the 4,000 characters at which Slack splits it. */
    private static final int LINES_MAX = 12;

    private static final int NAME_CHARS_MAX = 100;

    record Entry(
            String part,
            String event,
            String time,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Impact impact) {}

    static Message of(String pipeline, List<Event> events) {
        int omitted = Math.max(0, events.size() - LINES_MAX);
        List<String> lines = new ArrayList<>(List.of("Millrace pipeline " + code(pipeline)
                + (omitted == 0 ? ":" : ", after " + Plural.of(omitted, "earlier event") + ":")));
        events.stream()
                .skip(omitted)
                .forEach(event -> lines.add(sentence(event) + " (" + code(time(event)) + ")" + effect(event.impact())));
        return new Message(
                String.join("\n", lines),
                pipeline,
                events.stream()
                        .map(event -> new Entry(
                                event.part(),
                                event.kind().name().toLowerCase(Locale.ROOT),
                                time(event),
                                event.impact()))
                        .toList());
    }

    private static String sentence(Event event) {
        if (event.part().equals(Sight.DISK)) {
            return event.kind() == Event.Kind.FAILING ? "A node's disk is short of space" : "The disks have room again";
        }
        return switch (event.kind()) {
            case FAILING -> code(event.part()) + fault(event.impact());
            case BEHIND -> code(event.part()) + " is falling behind";
            case RECOVERED -> code(event.part()) + " has recovered";
            case RUN_FAILED ->
                event.impact() == null
                        ? "The run has failed, and its output has the cause"
                        : "The run has failed: it" + fault(event.impact());
        };
    }

    private static String fault(@Nullable Impact impact) {
        return switch (impact == null ? Code.OTHER : impact.code()) {
            case DEAD_LETTERS -> " has set rows aside";
            case FAILED_CHECK -> " has found rows";
            case NEEDS_REPAIR -> " needs a repair";
            case OUTDATED_PLAN -> " reads a table that has changed, and needs a recompute";
            case LOST_RECORDS, LOST_BEGINNING -> " has missed records";
            case UNCERTAIN_ROWS -> " may have missed rows";
            case STALE -> " is too far behind";
            case OUT_OF_MEMORY -> " is out of memory, and needs a larger `MILLRACE_HEAP`";
            default -> " is failing";
        };
    }

    private static String effect(@Nullable Impact impact) {
        if (impact == null || impact.count() == 0) {
            return "";
        }
        String more = impact.count() > 1 ? " and " + Plural.of(impact.count() - 1, "more table") + " are " : " is ";
        return ": " + code(impact.tables().get(0)) + more + impact.verdict() + ", "
                + code(impact.code().name());
    }

    private static String time(Event event) {
        return Instant.ofEpochSecond(event.atMs() / 1_000).toString();
    }

    /** Mattermost can't turn its markup off, and the two chats have no escape in common. So a name is code, with harmless characters only. */
    private static String code(String name) {
        return "`" + name.substring(0, Math.min(name.length(), NAME_CHARS_MAX)).replaceAll("[^\\p{L}\\p{N} ._:-]", "?")
                + "`";
    }
}
