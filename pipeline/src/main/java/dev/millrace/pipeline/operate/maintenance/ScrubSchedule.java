package dev.millrace.pipeline.operate.maintenance;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Decides when a worker scrubs, and which tables. All tables take turns. The pause after a round follows from the tables and records that it has
 * read, and gives scrubs about two percent of a core. The round's duration sets only a lower limit, since any other load prolongs it. One thread.
 */
final class ScrubSchedule {
    static final long PAUSE_MS_MIN = 30_000;

    /** The most rows of a sink that one round reads. A larger table is never scrubbed. */
    static final long ROWS_MAX = 100_000;

    static final int TABLES_MAX = 50;

    private static final long PAUSE_MS_PER_TABLE = 1_000;
    private static final long PAUSE_MS_PER_RECORD = 1;

    /** A round also needs the verdicts and topics of the tables that it does not choose. */
    private static final long PAUSE_MS_PER_OTHER_TABLE = 75;

    /** Spares a target that is slow to read, as with very wide rows. */
    private static final int PAUSE_PER_DURATION_MIN = 5;

    /** A larger table waits longer for its turn, so that it leaves time for the small ones. */
    private static final long WAIT_MS_PER_ROW = 5;

    private static final int BACKOFF_FACTOR = 10;
    private static final long BACKOFF_MS_MAX = 86_400_000;

    /** @param backoffMs the pause after the table's next scrub, if that does not confirm it */
    private record Turn(long dueMs, long backoffMs) {
        static final Turn FIRST = new Turn(Long.MIN_VALUE, PAUSE_MS_MIN);
    }

    /** By sink, and then by topic. */
    private final Map<String, Map<String, Turn>> turns = new HashMap<>();

    /** The pause for the work of the present round. */
    private long owedMs;

    private long dueMs;

    ScrubSchedule(long nowMs) {
        this.dueMs = nowMs + PAUSE_MS_MIN;
    }

    boolean isDue(long nowMs) {
        return nowMs >= dueMs;
    }

    /**
     * Returns the topics of a sink whose tables have waited longest, as many as one round takes.
     *
     * @param rows the size of each candidate's table
     */
    Set<String> choose(String sink, Map<String, Long> rows, long nowMs) {
        Set<String> chosen = new LinkedHashSet<>();
        long rowsLeft = ROWS_MAX;
        for (Map.Entry<String, Long> table : rows.entrySet().stream()
                .filter(each -> each.getValue() <= ROWS_MAX && turnOf(sink, each.getKey()).dueMs <= nowMs)
                .sorted(Comparator.comparingLong((Map.Entry<String, Long> each) -> turnOf(sink, each.getKey()).dueMs)
                        .thenComparing(Map.Entry::getKey))
                .toList()) {
            if (chosen.size() < TABLES_MAX && table.getValue() <= rowsLeft) {
                chosen.add(table.getKey());
                rowsLeft -= table.getValue();
            }
        }
        owedMs += PAUSE_MS_PER_TABLE * chosen.size() + PAUSE_MS_PER_OTHER_TABLE * (rows.size() - chosen.size());
        return chosen;
    }

    void onRecord() {
        owedMs += PAUSE_MS_PER_RECORD;
    }

    void onEqual(String sink, String topic, long rows, long nowMs) {
        turnsOf(sink).put(topic, new Turn(nowMs + WAIT_MS_PER_ROW * rows, PAUSE_MS_MIN));
    }

    /** Puts off a table that differs or can't be scrubbed, for longer each time. Each difference costs a verification, which reads the source. */
    void onUnconfirmed(String sink, String topic, long nowMs) {
        long backoffMs = turnOf(sink, topic).backoffMs;
        turnsOf(sink).put(topic, new Turn(nowMs + backoffMs, Math.min(BACKOFF_MS_MAX, BACKOFF_FACTOR * backoffMs)));
    }

    /** @param sinks all that exist; the others are forgotten */
    void onRound(long startMs, long endMs, Set<String> sinks) {
        turns.keySet().retainAll(sinks);
        dueMs = endMs + Math.max(PAUSE_MS_MIN, Math.max(owedMs, PAUSE_PER_DURATION_MIN * (endMs - startMs)));
        owedMs = 0;
    }

    private Turn turnOf(String sink, String topic) {
        return turnsOf(sink).getOrDefault(topic, Turn.FIRST);
    }

    private Map<String, Turn> turnsOf(String sink) {
        return turns.computeIfAbsent(sink, _ -> new HashMap<>());
    }
}
