package dev.millrace.cli.fuzz;

import dev.millrace.testing.Patience;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Counts the outcomes of one client's requests, and keeps the late ones. Thread-safe. */
final class Answers {

    static final int SILENCE_MS_MAX = Patience.LIMIT_MS;

    /** Only a run on a machine with free cores sets a short limit. */
    private static final int LATE_MS = Integer.getInteger("millrace.fuzz.answer.ms", SILENCE_MS_MAX);

    private final String client;
    private final Map<String, Integer> outcomes = new TreeMap<>();
    private final List<String> late = new ArrayList<>();
    private long slowestMs = -1;
    private String slowest = "none";

    Answers(String client) {
        this.client = client;
    }

    synchronized void add(String request, String outcome, long begunNanos) {
        long ms = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos);
        outcomes.merge(outcome, 1, Integer::sum);
        if (ms > slowestMs) {
            slowestMs = ms;
            slowest = request;
        }
        if (ms >= LATE_MS) {
            late.add("%s, request %d: %s: %s after %d ms".formatted(client, count(), request, outcome, ms));
            System.out.printf("%tT %s%n", System.currentTimeMillis(), late.get(late.size() - 1));
        }
    }

    synchronized int count() {
        return outcomes.values().stream().mapToInt(Integer::intValue).sum();
    }

    synchronized List<String> late() {
        return List.copyOf(late);
    }

    @Override
    public synchronized String toString() {
        return "%s: %s; the slowest took %d ms: %s".formatted(client, outcomes, slowestMs, slowest);
    }
}
