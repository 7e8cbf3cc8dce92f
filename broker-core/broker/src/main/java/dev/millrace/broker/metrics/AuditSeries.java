package dev.millrace.broker.metrics;

import dev.millrace.broker.audit.AuditLog;

/** Reports the refusals of the process, including those without a line in the audit log. */
public final class AuditSeries {

    private AuditSeries() {}

    public static void report(MetricSink sink) {
        MetricSink.Family refusals =
                sink.counter("millrace_refusals_total", "Refused logins, Kafka requests and HTTP requests.", "kind");
        for (AuditLog.Kind kind : AuditLog.Kind.values()) {
            refusals.add(AuditLog.count(kind), kind.label());
        }
    }
}
