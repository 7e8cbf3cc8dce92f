package dev.millrace.server.metrics;

import dev.millrace.broker.metrics.MetricSink;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;

/**
 * Reports the share of the time since the previous scrape in which a broker's loops used no CPU. The loops never block,
 * so they need not measure anything themselves. Any thread.
 */
public final class IdleSeries {

    /** Scrapes that follow each other more closely get the same value. */
    private static final long PERIOD_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);

    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private final Loops network = new Loops("millrace-network-");
    private final Loops partitions = new Loops("millrace-partition-");

    public void report(MetricSink sink) {
        ThreadInfo[] all = threads.getThreadInfo(threads.getAllThreadIds());
        network.idle(all)
                .ifPresent(share -> sink.gauge(
                                "kafka_network_socketserver_networkprocessoravgidle_percent",
                                "Idle share of the network loops, from 0 to 1.")
                        .add(share));
        partitions
                .idle(all)
                .ifPresent(share -> sink.gauge(
                                "kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent",
                                "Idle share of the partition loops, from 0 to 1.")
                        .add(share));
    }

    /** The threads whose names have a prefix. */
    private final class Loops {
        private final String prefix;
        private long uptimeNanosBefore;
        private long cpuNanosBefore;
        private OptionalDouble idle = OptionalDouble.empty();

        Loops(String prefix) {
            this.prefix = prefix;
        }

        synchronized OptionalDouble idle(ThreadInfo[] all) {
            long uptimeNanos = TimeUnit.MILLISECONDS.toNanos(
                    ManagementFactory.getRuntimeMXBean().getUptime());
            long periodNanos = uptimeNanos - uptimeNanosBefore;
            long[] cpuNanos = Arrays.stream(all)
                    .filter(thread -> thread != null && thread.getThreadName().startsWith(prefix))
                    .mapToLong(thread -> threads.getThreadCpuTime(thread.getThreadId()))
                    .filter(nanos -> nanos >= 0)
                    .toArray();
            if (cpuNanos.length > 0 && (idle.isEmpty() || periodNanos >= PERIOD_NANOS_MIN)) {
                long sum = Arrays.stream(cpuNanos).sum();
                double busy = (double) (sum - cpuNanosBefore) / periodNanos / cpuNanos.length;
                idle = OptionalDouble.of(Math.max(0, Math.min(1, 1 - busy)));
                uptimeNanosBefore = uptimeNanos;
                cpuNanosBefore = sum;
            }
            return idle;
        }
    }
}
