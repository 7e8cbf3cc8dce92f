package dev.millrace.broker.metrics;

import dev.millrace.broker.metrics.MetricSink.Family;
import dev.millrace.broker.network.TlsListeners;

/** Reports when the certificates of a node expire. */
public final class CertificateSeries {

    private CertificateSeries() {}

    public static void report(TlsListeners listeners, MetricSink sink) {
        Family expiries = sink.gauge(
                "millrace_certificate_expiry_timestamp_seconds",
                "Time at which the listener's certificate, or an issuer in its chain, expires.",
                "listener");
        listeners.expiries().forEach((listener, expiry) -> expiries.add(expiry.getEpochSecond(), listener));
    }
}
