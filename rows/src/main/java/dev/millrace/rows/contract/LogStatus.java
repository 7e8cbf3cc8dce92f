package dev.millrace.rows.contract;

import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state of a mirror that follows a log.
 *
 * @param phases by topic
 * @param delayMs the age of the oldest unread change
 * @param retainedBytes the log that the source keeps for the mirror; null if it keeps none
 */
public record LogStatus(
        Map<String, Phase> phases, long delayMs, @Nullable Long retainedBytes) {

    /** The phase of a mirrored table. */
    public enum Phase {
        WAITING,
        LOADING,
        FOLLOWING,
        /** The log has not told some changes. */
        READING_AGAIN,
        /** The table is not in the log, so it is read from time to time. */
        COMPARED;

        private final String label = name().toLowerCase(Locale.ROOT).replace('_', ' ');

        /** Returns the name in a status and in metrics. */
        public String label() {
            return label;
        }
    }
}
