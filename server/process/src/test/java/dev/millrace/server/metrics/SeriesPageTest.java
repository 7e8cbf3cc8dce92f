package dev.millrace.server.metrics;

import static dev.millrace.testing.Markdown.code;
import static dev.millrace.testing.Markdown.codes;
import static dev.millrace.testing.Markdown.header;
import static dev.millrace.testing.Markdown.row;
import static dev.millrace.testing.Markdown.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.broker.Broker;
import dev.millrace.broker.BrokerConfig;
import dev.millrace.broker.metrics.AuditSeries;
import dev.millrace.broker.metrics.MetricSink;
import dev.millrace.connect.worker.answer.WorkerMetrics;
import dev.millrace.testing.FreePorts;
import dev.millrace.testing.GeneratedPage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Generates the lists of docs/metrics.md. It leaves out {@link DiskSeries}, which depends on the operating system. */
class SeriesPageTest {

    private static final Path PAGE = Path.of("../../docs/metrics.md");

    /** A node declares these only once it is live, or has committed a record of the quorum. */
    private static final String[] LATE = {
        "kafka_brokers",
        "kafka_broker_info",
        "kafka_controller_kafkacontroller_fencedbrokercount",
        "kafka_server_raftmetrics_commit_latency_avg"
    };

    /** The table's row for each series that is not on the page yet. */
    private final SortedMap<String, String> rows = new TreeMap<>();

    private final MetricSink sink = new MetricSink() {
        @Override
        public Family gauge(String name, String help, String... labelNames) {
            declare(name, "gauge", help, labelNames);
            return (value, labels) -> {};
        }

        @Override
        public Family counter(String name, String help, String... labelNames) {
            declare(name, "counter", help, labelNames);
            return (value, labels) -> {};
        }

        @Override
        public HistogramFamily histogram(String name, String help, double[] bounds, String... labelNames) {
            declare(name, "histogram", help, labelNames);
            return (buckets, sum, labels) -> {};
        }
    };

    @Test
    void the_lists_of_series_are_up_to_date(@TempDir Path folder) throws IOException {
        declareNode(folder);
        WorkerSeries.report(new WorkerMetrics(false, 1, List.of(), List.of(), Map.of(), Map.of(), Map.of()), sink);
        TableSeries.report(List.of(), 0, sink);
        ClientSeries.report(sink);
        AuditSeries.report(sink);

        assertBlock("pipelines", "millrace_(connector|job|mirror|table)_.*");
        assertBlock("topics", "kafka_(broker|topic|consumergroup).*");
        assertBlock("quorum", "kafka_(controller|server_raft).*");
        assertBlock("connect", "kafka_(connect|producer|consumer|admin_client)_.*");
        assertBlock("brokers", ".*");
    }

    /** One node with a quorum and logins declares all series of a cluster. */
    private void declareNode(Path folder) {
        String controller = "127.0.0.1:" + FreePorts.next();
        Map<String, String> settings = Map.of(
                "node.id",
                "1",
                "process.roles",
                "broker,controller",
                "listeners",
                "PLAINTEXT://127.0.0.1:0,LOGINS://127.0.0.1:0,CONTROLLER://" + controller,
                "listener.security.protocol.map",
                "PLAINTEXT:PLAINTEXT,LOGINS:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                "sasl.enabled.mechanisms",
                "SCRAM-SHA-256",
                "controller.quorum.bootstrap.servers",
                controller,
                "controller.quorum.auto.join.enable",
                "true",
                "log.dirs",
                folder.toString());
        try (Broker broker = Broker.start(BrokerConfig.parse(settings))) {
            await().untilAsserted(() -> {
                broker.reportMetrics(sink);
                assertThat(rows).containsKeys(LATE);
            });
            new IdleSeries().report(sink);
        }
    }

    private void declare(String name, String type, String help, String... labelNames) {
        rows.put(name, row(code(name), type, codes(Stream.of(labelNames)), text(help)));
    }

    private void assertBlock(String block, String pattern) throws IOException {
        var table = new StringBuilder(header("series", "type", "labels", "meaning"));
        rows.keySet().stream()
                .filter(name -> name.matches(pattern))
                .toList()
                .forEach(name -> table.append(rows.remove(name)));
        GeneratedPage.assertBlockUpToDate(PAGE, block, table.toString());
    }
}
