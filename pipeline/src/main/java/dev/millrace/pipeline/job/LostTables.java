package dev.millrace.pipeline.job;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Fails a job whose input has lost its table, since its results would silently keep that table's last rows. No clock. One thread. */
final class LostTables {
    /** A migration may drop a table, and create it again. */
    static final long GRACE_MS = 10_000;

    /** For a table that is lost from the start. A restarted job has to fail again before it counts as recovered. */
    static final long START_GRACE_MS = 1_500;

    private final Map<String, Long> dueMs = new HashMap<>();
    private boolean hasLooked;

    void onLook(Set<String> lost, long nowMs) {
        dueMs.keySet().retainAll(lost);
        long graceMs = hasLooked ? GRACE_MS : START_GRACE_MS;
        hasLooked = true;
        for (String topic : lost) {
            if (nowMs >= dueMs.computeIfAbsent(topic, first -> nowMs + graceMs)) {
                throw Code.MISSING_TABLE.error(
                        "The job reads table {}, which its source has dropped or renamed; restore that table, or change the job and apply the pipeline with --recompute",
                        Term.table(topic));
            }
        }
    }
}
