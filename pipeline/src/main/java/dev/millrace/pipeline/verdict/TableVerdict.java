package dev.millrace.pipeline.verdict;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The verdict on one target table.
 *
 * @param part the sink that writes it
 * @param table its topic, or {@code check NAME}; null for a part that is not current and feeds no table of its pipeline
 * @param trouble whether it needs someone's attention. A pause or a load does not
 * @param cause null if it is current
 * @param asOf the time of the source's state that it shows, in milliseconds since 1970, to a few seconds; null if unknown
 * @param rows as its sink has last counted or estimated them; null if unknown
 */
public record TableVerdict(
        String part,
        @Nullable String table,
        Verdict verdict,
        boolean trouble,
        @Nullable Cause cause,
        @JsonProperty("as_of") @Nullable Long asOf,
        @Nullable Long rows) {

    static final Comparator<TableVerdict> WORST_FIRST = Comparator.comparing((TableVerdict each) -> !each.trouble)
            .thenComparing(TableVerdict::verdict)
            .thenComparing(TableVerdict::name)
            .thenComparing(TableVerdict::part);

    static TableVerdict of(
            String part, @Nullable String table, @Nullable Cause cause, @Nullable Long asOf, @Nullable Long rows) {
        return cause == null
                ? new TableVerdict(part, table, Verdict.CURRENT, false, null, asOf, rows)
                : new TableVerdict(part, table, cause.verdict(), cause.code() != null, cause, asOf, rows);
    }

    /** Returns the table, or else the part. */
    public String name() {
        return Objects.requireNonNullElse(table, part);
    }
}
