package dev.millrace.server.metrics;

import dev.millrace.broker.metrics.MetricSink;
import dev.millrace.server.ProcFile;

/** Reports the bytes that the process has moved from and to its disks, on Linux. */
public final class DiskSeries {

    private DiskSeries() {}

    /** The series only grow, but are gauges in Kafka too. */
    public static void report(MetricSink sink) {
        ProcFile.read("io", "read_bytes")
                .ifPresent(
                        bytes -> sink.gauge("kafka_server_kafkaserver_linux_disk_read_bytes", "Bytes read from disks.")
                                .add(bytes));
        ProcFile.read("io", "write_bytes")
                .ifPresent(bytes -> sink.gauge(
                                "kafka_server_kafkaserver_linux_disk_write_bytes", "Bytes written to disks.")
                        .add(bytes));
    }
}
