package dev.millrace.connector.jdbc;

import dev.millrace.rows.contract.SourceEvent;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.BeforeEach;

/** Plays the worker of a task that follows the log, and shows its records as words: ID=V, -ID, or an event's name. */
abstract class LogFixture extends SourceFixture {

    private static final Set<String> ROUTINE = Set.of(
            "FOLLOW",
            "OFFSET",
            "COMMIT",
            "PROGRESS",
            "CONSISTENT",
            "OUTDATED",
            "HEARTBEAT",
            "REACHED",
            "CHECKPOINT",
            "CAUGHT_UP");

    LogFixture(TestDatabase kind) {
        super(kind);
    }

    @BeforeEach
    final void followLog() {
        source.set(
                "name=shop",
                "mode=auto",
                "pk.mode=auto",
                "poll.interval.ms=-1",
                "timestamp.granularity=exact_local",
                "table.description=true",
                "mirror.enable=true");
    }

    static String word(SourceRecord record) {
        if (record.value() instanceof SourceEvent.Read read) {
            return switch (read.kind()) {
                case WHOLE -> "READ";
                case AMID_CHANGES -> "READ_AMID_CHANGES";
                case RESUMED -> "READ_ON";
                case CONTINUED -> "READ_FROM_CHECKPOINT";
            };
        }
        if (record.value() instanceof SourceEvent event) {
            return event.getClass()
                    .getSimpleName()
                    .replaceAll("(?<=.)(?=[A-Z])", "_")
                    .toUpperCase(Locale.ROOT);
        }
        return record.value() == null ? "-" + record.key() : record.key() + "=" + TestSource.field(record, "v");
    }

    static String words(List<SourceRecord> records) {
        return records.stream()
                .map(LogFixture::word)
                .filter(word -> !ROUTINE.contains(word))
                .collect(Collectors.joining(" "));
    }

    List<SourceRecord> until(String word) {
        return source.readUntil(
                records -> records.stream().anyMatch(record -> word(record).equals(word)));
    }

    /** Starts a task, and reads until it has caught up. */
    List<SourceRecord> run() {
        source.start();
        return until("CAUGHT_UP");
    }
}
