package dev.millrace.console.connectors;

import dev.millrace.connect.worker.ConfigSecrets;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.EachConnector;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.deployment.Annotations;
import dev.millrace.console.cluster.Deadline;
import dev.millrace.console.cluster.Snapshot;
import dev.millrace.console.cluster.shared.SharedCluster;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Describes the connectors of a worker's cluster. States and rates are in the worker's memory. Owners, and the lags of sinks
 * that don't run, need the brokers: they come from snapshots, and are unknown until those are loaded. Any thread.
 */
public final class ConnectorViews {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectorViews.class);
    private static final Duration WAIT = Duration.ofMillis(300);
    private static final Duration LAGS_TIME_MAX = Duration.ofSeconds(2);

    private final ConnectWorker worker;
    private final Snapshot<Map<String, String>> owners;
    private final Snapshot<Map<String, Long>> committedLags;

    public ConnectorViews(ConnectWorker worker, SharedCluster cluster) {
        this.worker = worker;
        this.owners = cluster.snapshot(this::readOwners);
        this.committedLags = cluster.snapshot(new CommittedLags(worker, this::withoutLag, LAGS_TIME_MAX)::read);
    }

    /** Returns the jobs, or else the sources and sinks. */
    public List<ConnectorRow> rows(boolean jobs) {
        Deadline deadline = Deadline.after(WAIT);
        Map<String, String> deployments = known(owners, deadline);
        Map<String, Long> lags = known(committedLags, deadline);
        List<ConnectorRow> rows = EachConnector.read(worker, name -> {
            StatusDetails details = worker.measuredDetails(name);
            return row(
                    details.lag() == null ? details.withLag(lags.get(name)) : details, failures(details), deployments);
        });
        rows.removeIf(row -> (row.type() == ConnectorType.JOB) != jobs);
        return rows;
    }

    /** Describes a connector; status 404 if there is none. */
    public ConnectorDetails details(String name) {
        worker.catchUp();
        Map<String, String> deployments = known(owners, Deadline.after(WAIT));
        StatusDetails details = worker.statusDetails(name);
        Map<String, String> config = worker.config(name);
        List<Failure> failures = failures(details);
        List<StatusDetails.Part> parts = Stream.concat(Stream.of(details.connector()), details.tasks().stream())
                .toList();
        Set<String> topics = new TreeSet<>(worker.settings().topicTracking() ? worker.topics(name) : Set.of());
        if (details.type() == ConnectorType.SINK) {
            topics.addAll(ConnectorDefinition.list(config.get(ConnectorDefinition.TOPICS)));
        }
        return new ConnectorDetails(
                row(details, failures, deployments),
                worker.targetState(name),
                ConfigSecrets.of(worker).masked(config),
                parts,
                failures,
                PastFailure.in(parts),
                topics);
    }

    private ConnectorRow row(StatusDetails details, List<Failure> failures, Map<String, String> deployments) {
        String plugin = worker.config(details.name()).getOrDefault(ConnectorDefinition.CONNECTOR_CLASS, "");
        return ConnectorRow.of(details, plugin, failures, deployments.get(details.name()));
    }

    private List<Failure> failures(StatusDetails details) {
        return ConnectorRow.hasFailed(details) ? Failure.in(worker.status(details.name())) : List.of();
    }

    /** Returns the sinks and jobs whose tasks don't measure a lag, the failed ones first. */
    private List<String> withoutLag() {
        return EachConnector.read(worker, worker::measuredDetails).stream()
                .filter(details -> details.type().inKafkaConnect() == ConnectorType.SINK && details.lag() == null)
                .sorted(Comparator.comparing(details -> !ConnectorRow.hasFailed(details)))
                .map(StatusDetails::name)
                .toList();
    }

    private Map<String, String> readOwners() {
        Map<String, String> byConnector = new HashMap<>();
        new Annotations(worker).deployments().forEach(deployment -> {
            String name = deployment.name();
            if (name != null) {
                deployment.claims().keySet().forEach(connector -> byConnector.put(connector, name));
            }
        });
        return byConnector;
    }

    /** The states matter most when the brokers fail, so a failed snapshot fails no page. */
    private static <V> Map<String, V> known(Snapshot<Map<String, V>> snapshot, Deadline deadline) {
        try {
            return snapshot.get(deadline).map(Snapshot.Taken::value).orElse(Map.of());
        } catch (KafkaException e) {
            LOG.debug("Owners or lags of connectors are unknown: error={}", e.toString());
            return Map.of();
        }
    }
}
