package dev.millrace.server.assembly;

import dev.millrace.server.metrics.MetricsPage;

/** Lists the series of a node. Loads with the first scrape. */
final class NodeMetrics {

    private NodeMetrics() {}

    /** A collector gets the worker through {@link ConnectService#running}, so that a scrape starts none. */
    static MetricsPage page(BrokerService broker, ConnectService connect) {
        var page = new MetricsPage();
        return page;
    }
}
