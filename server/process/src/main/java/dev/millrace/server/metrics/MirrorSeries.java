package dev.millrace.server.metrics;

import dev.millrace.broker.metrics.MetricSink;
import dev.millrace.broker.metrics.MetricSink.Family;
import dev.millrace.connect.health.MirrorFigures;
import java.util.Map;
import java.util.Optional;

/** Reports the series about a worker's mirrors. */
final class MirrorSeries {

    private static final String PREFIX = "millrace_mirror_";

    private MirrorSeries() {}

    static void report(Map<String, MirrorFigures> mirrors, MetricSink sink) {
        Family phases = sink.gauge(
                PREFIX + "table_phase",
                "1, with the phase: waiting, loading, following, reading again or compared.",
                "connector",
                "topic",
                "phase");
        mirrors.forEach((name, mirror) -> mirror.phases().forEach((topic, phase) -> phases.add(1, name, topic, phase)));
        Family halted =
                sink.gauge(PREFIX + "halted", "1 while it is paused, stopped or in trouble, else 0.", "connector");
        mirrors.forEach((name, mirror) -> halted.add(mirror.halted() ? 1 : 0, name));
        Family delay = sink.gauge(
                PREFIX + "delay_seconds",
                "The delay of its topics behind the source; without a log, the age of the last comparison.",
                "connector");
        mirrors.forEach(
                (name, mirror) -> Optional.ofNullable(mirror.delayMs()).ifPresent(ms -> delay.add(ms / 1000.0, name)));
        Family retained = sink.gauge(
                PREFIX + "retained_bytes",
                "The log that the database keeps for it, when it was last asked.",
                "connector");
        mirrors.forEach((name, mirror) -> Optional.ofNullable(mirror.retainedBytes())
                .ifPresent(bytes -> retained.add(bytes.doubleValue(), name)));
    }
}
