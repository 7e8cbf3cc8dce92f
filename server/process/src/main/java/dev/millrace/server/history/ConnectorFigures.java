package dev.millrace.server.history;

import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.EachConnector;
import dev.millrace.connect.worker.answer.StatusDetails;
import java.util.HashMap;
import java.util.Map;

/** Sums the figures that the tasks of each connector and job have last published, on whichever worker they run. */
final class ConnectorFigures {

    private ConnectorFigures() {}

    /** Reads the worker's memory, and asks no broker. */
    static Map<String, Map<String, Double>> of(ConnectWorker worker) {
        Map<String, Map<String, Double>> figures = new HashMap<>();
        for (StatusDetails details : EachConnector.read(worker, worker.views()::measuredDetails)) {
            figures.put(details.name(), of(details));
        }
        return figures;
    }

    private static Map<String, Double> of(StatusDetails details) {
        double rate = details.recordsPerSecond();
        double errors = details.failedRecords();
        Long lag = details.lag();
        return lag == null
                ? Map.of("rate", rate, "errors", errors)
                : Map.of("rate", rate, "errors", errors, "lag", lag.doubleValue());
    }
}
