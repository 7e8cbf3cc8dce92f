package dev.millrace.server.history;

import dev.millrace.broker.metrics.Totals;
import dev.millrace.server.ProcFile;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Measures the process and its broker. Turns their counts into rates since the previous call. One thread. */
final class NodeFigures {

    private static final double NANOS_PER_SECOND = 1e9;

    private final Supplier<Optional<Totals>> broker;
    private Map<String, Double> countsBefore = Map.of();
    private long nanosBefore;

    NodeFigures(Supplier<Optional<Totals>> broker) {
        this.broker = broker;
    }

    /** The first call returns no rates. */
    Map<String, Double> measure(long nowNanos) {
        Map<String, Double> counts = counts();
        Map<String, Double> figures = new HashMap<>();
        double seconds = (nowNanos - nanosBefore) / NANOS_PER_SECOND;
        counts.forEach((name, count) -> {
            Double before = countsBefore.get(name);
            if (before != null) {
                figures.put(name, (count - before) / seconds);
            }
        });
        countsBefore = counts;
        nanosBefore = nowNanos;
        Runtime runtime = Runtime.getRuntime();
        figures.put("heapBytes", (double) (runtime.totalMemory() - runtime.freeMemory()));
        ProcFile.read("status", "VmRSS").ifPresent(kibibytes -> figures.put("residentBytes", kibibytes * 1024.0));
        return figures;
    }

    /** Avoids the JVM's management classes, which take some megabytes. */
    private Map<String, Double> counts() {
        Map<String, Double> counts = new HashMap<>();
        ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .ifPresent(cpu -> counts.put("cpu", cpu.toNanos() / NANOS_PER_SECOND));
        broker.get().ifPresent(totals -> {
            counts.put("recordsIn", (double) totals.recordsIn());
            counts.put("recordsOut", (double) totals.recordsOut());
            counts.put("bytesIn", (double) totals.bytesIn());
            counts.put("bytesOut", (double) totals.bytesOut());
            counts.put("requests", (double) totals.requests());
        });
        return counts;
    }
}
