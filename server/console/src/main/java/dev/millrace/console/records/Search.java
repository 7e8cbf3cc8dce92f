package dev.millrace.console.records;

import dev.millrace.operations.records.format.Format;
import dev.millrace.operations.records.read.Start;
import java.time.Instant;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/**
 * A request of a page for records. Of {@code cursor}, {@code since}, {@code offset} and {@code time}, the first with a value
 * decides the start. Without any, the newest records come first.
 *
 * @param cursor of the answer before, to go on
 * @param since the {@code ends} of an earlier answer, for the records that have arrived since, newest first
 * @param lines whether the answer has whole records as lines of JSON, in place of previews
 */
public record Search(
        @Nullable Integer partition,
        @Nullable String cursor,
        @Nullable String since,
        @Nullable Long offset,
        @Nullable String time,
        @Nullable String key,
        @Nullable String filter,
        @Nullable String keyFormat,
        @Nullable String valueFormat,
        boolean uncommitted,
        @Nullable Integer limit,
        boolean lines) {

    private static final int LIMIT = 50;
    private static final int LIMIT_MAX = 500;
    private static final int LINES_MAX = 5_000;

    /** The way of reading and decoding. */
    public record View(Format keyFormat, Format valueFormat, boolean uncommitted) {}

    View view() {
        return new View(Format.named(keyFormat), Format.named(valueFormat), uncommitted);
    }

    Start start(Instant now) {
        if (cursor != null) {
            return new Start.Resume(cursor);
        }
        if (since != null) {
            return new Start.Since(since, true);
        }
        if (offset != null) {
            return new Start.AtOffset(offset);
        }
        return time == null ? new Start.Newest() : Start.AtTime.parse(time, now, ZoneOffset.UTC);
    }

    int pageSize() {
        return Math.max(1, Math.min(limit == null ? LIMIT : limit, lines ? LINES_MAX : LIMIT_MAX));
    }
}
