package dev.millrace.operations.cluster.groups;

import dev.millrace.operations.cluster.ClusterException;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** The target of a reset in each partition. */
public sealed interface Place {
    /** The forms that {@link #parse} takes. */
    String FORMS = "earliest, latest, an offset, or a time with its zone, such as 2026-01-31T08:00:00Z";

    /** The forms that {@link #parseShift} takes. */
    String SHIFTS = "a whole number, such as -100 to read 100 offsets again";

    /** An end of a partition. */
    enum End implements Place {
        EARLIEST,
        LATEST
    }

    record Offset(long offset) implements Place {}

    /** The first record at or after a time; the end when there is none. */
    record Time(long timeMs) implements Place {}

    /** A distance from the committed offset, within the partition's ends. */
    record Shift(long offsets) implements Place {}

    /** Reads one of the {@link #FORMS}, and refuses other text. */
    static Place of(String text) {
        return parse(text).orElseThrow(() -> ClusterException.refused(text + " is no place: expected " + FORMS));
    }

    /** Reads one of the {@link #FORMS}; empty for other text. */
    static Optional<Place> parse(String text) {
        if (text.matches("earliest|latest")) {
            return Optional.of(text.equals("earliest") ? End.EARLIEST : End.LATEST);
        }
        if (text.matches("\\d{1,18}")) {
            return Optional.of(new Offset(Long.parseLong(text)));
        }
        try {
            return Optional.of(new Time(
                    OffsetDateTime.parse(text.replace(' ', 'T')).toInstant().toEpochMilli()));
        } catch (DateTimeParseException | ArithmeticException e) {
            return Optional.empty();
        }
    }

    /** Reads one of the {@link #SHIFTS}; empty for other text. */
    static Optional<Place> parseShift(String text) {
        return text.matches("[+-]?\\d{1,18}") ? Optional.of(new Shift(Long.parseLong(text))) : Optional.empty();
    }
}
