package dev.millrace.server.history;

import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.EachConnector;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.operations.connectors.CommittedLags;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Sums the figures that the tasks of each connector and job have last published, on whichever worker they run. */
final class ConnectorFigures {

    private static final Duration LAGS_TIME_MAX = Duration.ofSeconds(1);

    private ConnectorFigures() {}

    /** Reads the worker's memory, and asks the brokers only for the lags that parts in trouble can't measure. */
    static Map<String, Map<String, Double>> of(ConnectWorker worker) {
        Map<String, Map<String, Double>> figures = new HashMap<>();
        List<StatusDetails> all = EachConnector.read(worker, worker.views()::measuredDetails);
        List<String> unmeasured = all.stream()
                .filter(details -> details.trouble() != null && details.lag() == null)
                .map(StatusDetails::name)
                .toList();
        Map<String, Long> lags =
                unmeasured.isEmpty() ? Map.of() : new CommittedLags(worker, () -> unmeasured, LAGS_TIME_MAX).read();
        for (StatusDetails details : all) {
            figures.put(
                    details.name(), of(details.lag() == null ? details.withLag(lags.get(details.name())) : details));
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
