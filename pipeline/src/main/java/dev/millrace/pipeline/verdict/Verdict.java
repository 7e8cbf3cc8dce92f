package dev.millrace.pipeline.verdict;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** The state of a target table, from the worst to the best. */
public enum Verdict {
    /** The changes of its source don't arrive. */
    STOPPED,
    /** Changes arrive, but some rows are missing or outdated. */
    INCOMPLETE,
    /** Only of a check: its query has rows. */
    FAILING,
    /** It waits for all rows of its source, or for the start of a part. */
    LOADING,
    BEHIND,
    CURRENT;

    @JsonValue
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
