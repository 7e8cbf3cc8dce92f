package dev.millrace.operations.connectors;

import dev.millrace.connect.access.Caller;
import dev.millrace.connect.rest.ConnectorRecords;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.EachConnector;
import dev.millrace.connect.worker.answer.ConnectorStatus;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.Messages;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.connect.worker.answer.WithoutMessages;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.operations.cluster.Deadline;
import dev.millrace.operations.cluster.Snapshot;
import dev.millrace.operations.cluster.shared.SharedCluster;
import dev.millrace.pipeline.graph.ShortFormWords;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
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

    /** The state of a connector, with the messages that a caller may see. */
    private record Shown(ConnectorStatus status, StatusDetails details) {}

    private final ConnectWorker worker;
    private final Snapshot<Map<String, String>> owners;
    private final Snapshot<Map<String, ShortFormWords>> wordings;
    private final Snapshot<Map<String, Long>> committedLags;

    public ConnectorViews(ConnectWorker worker, SharedCluster cluster, Owners deployments) {
        this.worker = worker;
        this.owners = cluster.snapshot(deployments::byConnector);
        this.wordings = cluster.snapshot(deployments::wordings);
        this.committedLags = cluster.snapshot(new CommittedLags(worker, this::withoutLag, LAGS_TIME_MAX)::read);
    }

    /** Returns the jobs, or else the sources and sinks. */
    public List<ConnectorRow> rows(Caller caller, boolean jobs) {
        Deadline deadline = Deadline.after(WAIT);
        Map<String, String> deployments = known(owners, deadline);
        Map<String, ShortFormWords> words = known(wordings, deadline);
        Map<String, Long> lags = known(committedLags, deadline);
        List<ConnectorRow> rows = EachConnector.read(worker, name -> {
            StatusDetails details = worker.views().measuredDetails(name);
            return row(
                    shown(caller, words, details.lag() == null ? details.withLag(lags.get(name)) : details),
                    deployments);
        });
        rows.removeIf(row -> (row.type() == ConnectorType.JOB) != jobs);
        return rows;
    }

    /** Describes a connector; status 404 if there is none. */
    public ConnectorDetails details(Caller caller, String name) {
        worker.catchUp();
        Deadline deadline = Deadline.after(WAIT);
        Map<String, String> deployments = known(owners, deadline);
        Shown shown = shown(caller, known(wordings, deadline), worker.views().statusDetails(name));
        StatusDetails details = shown.details();
        Map<String, String> config = worker.config(name);
        List<StatusDetails.Part> parts = details.parts().toList();
        Set<String> topics = new TreeSet<>(worker.settings().topicTracking() ? worker.topics(name) : Set.of());
        if (details.type() == ConnectorType.SINK) {
            topics.addAll(ConnectorDefinition.list(config.get(ConnectorDefinition.TOPICS)));
        }
        return new ConnectorDetails(
                row(shown, deployments),
                worker.targetState(name),
                worker.configSecrets().masked(config),
                parts,
                Failure.in(shown.status(), details),
                PastFailure.in(parts),
                topics);
    }

    private Shown shown(Caller caller, Map<String, ShortFormWords> words, StatusDetails details) {
        Messages wording =
                words.getOrDefault(details.name(), ShortFormWords.UNCHANGED).messages(details.problems());
        ConnectorStatus status = worker.status(details.name());
        return ConnectorRecords.showsMessages(caller, worker, details.name(), details.type())
                ? new Shown(status, wording.of(details))
                : new Shown(WithoutMessages.of(status), WithoutMessages.of(details));
    }

    private ConnectorRow row(Shown shown, Map<String, String> deployments) {
        StatusDetails details = shown.details();
        String name = details.name();
        return ConnectorRow.of(
                details,
                worker.config(name).getOrDefault(ConnectorDefinition.CONNECTOR_CLASS, ""),
                Health.of(worker.targetState(name), shown.status(), details, UnaryOperator.identity()),
                deployments.get(name));
    }

    /** Returns the sinks and jobs whose tasks don't measure a lag, the failed ones first. */
    private List<String> withoutLag() {
        return EachConnector.read(worker, worker.views()::measuredDetails).stream()
                .filter(details -> details.type().inKafkaConnect() == ConnectorType.SINK && details.lag() == null)
                .sorted(Comparator.comparing(
                        details -> details.parts().noneMatch(part -> part.state() == RunState.FAILED)))
                .map(StatusDetails::name)
                .toList();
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
