package dev.millrace.connector.elasticsearch.task;

import java.util.Map;

/** Divides a part of the heap among a connector's tasks, which share their process with a worker and often a broker. */
public final class HeapShare {

    private static final long BYTES_MIN = 4L << 20;
    private static final long BYTES_MAX = 1L << 30;

    private HeapShare() {}

    /** Returns a task's bytes, if all tasks together may use the heap divided by the divisor. */
    public static int bytes(Map<String, String> settings, int divisor) {
        String tasks = String.valueOf(settings.get("tasks.max")).strip();
        int count = tasks.matches("[1-9]\\d{0,8}") ? Integer.parseInt(tasks) : 1;
        long share = Runtime.getRuntime().maxMemory() / divisor / count;
        return (int) Math.max(BYTES_MIN, Math.min(BYTES_MAX, share));
    }
}
