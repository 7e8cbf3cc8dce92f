package dev.millrace.connect.health;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.millrace.rows.contract.LogStatus.Phase;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a mirror.
 *
 * @param phases the label of each topic's {@link Phase}
 * @param delayMs of the topics behind the source; null if unknown
 * @param retainedBytes the log that the database keeps for the mirror, when it was last asked; null if it keeps none
 * @param halted whether the mirror is paused, stopped or failing, so that this log grows
 */
public record MirrorFigures(
        Map<String, String> phases,
        @JsonProperty("delay_ms") @Nullable Long delayMs,
        @JsonProperty("retained_bytes") @Nullable Long retainedBytes,
        boolean halted) {

    /** PostgreSQL's default for its whole log. The shipped alert has the same limit. */
    private static final long RETAINED_BYTES_MAX = 1L << 30;

    public MirrorFigures {
        phases = Collections.unmodifiableMap(new TreeMap<>(phases));
    }

    /** Returns whether each table is in one of these phases. */
    public boolean allAre(Phase... wanted) {
        return Stream.of(wanted).map(Phase::label).toList().containsAll(phases.values());
    }

    /** Returns whether a working mirror finds no table for a topic. That counts once it has caught up with its config. */
    public boolean lacks(String topic) {
        return !halted && !phases.isEmpty() && !phases.containsKey(topic);
    }

    /** Returns the warning about the database's disk. Its text has no figure that changes, so that it counts once. */
    public Optional<Problem> warning() {
        if (retainedBytes == null || (!halted && retainedBytes <= RETAINED_BYTES_MAX)) {
            return Optional.empty();
        }
        return Optional.of(Problem.of(
                        Code.RETAINED_LOG,
                        halted
                                ? "The database keeps its log while this mirror does not read it, which can fill its disk: let the mirror continue, or delete it"
                                : "The database keeps over 1 GiB of log for this mirror: watch its disk until the mirror has caught up, and end long transactions")
                .asWarning());
    }
}
