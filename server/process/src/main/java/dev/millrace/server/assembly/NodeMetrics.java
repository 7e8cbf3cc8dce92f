package dev.millrace.server.assembly;

import dev.millrace.server.metrics.ClientSeries;
import dev.millrace.server.metrics.DiskSeries;
import dev.millrace.server.metrics.IdleSeries;
import dev.millrace.server.metrics.MetricsPage;
import dev.millrace.server.metrics.WorkerSeries;

/** Lists the series of a node. Loads with the first scrape. */
final class NodeMetrics {

    private NodeMetrics() {}

    /** A part gets the worker through {@link ConnectService#running}, so that a scrape starts none. */
    static MetricsPage page(BrokerService broker, ConnectService connect) {
        var page = new MetricsPage();
        broker.running().ifPresent(running -> {
            page.add(running::reportMetrics);
            page.add(new IdleSeries()::report);
            page.add(DiskSeries::report);
        });
        var tables = new TableMetrics();
        page.add(sink -> connect.running().ifPresent(worker -> {
            WorkerSeries.report(worker.views().metrics(), sink);
            tables.report(worker, sink);
            ClientSeries.report(sink);
        }));
        return page;
    }
}
