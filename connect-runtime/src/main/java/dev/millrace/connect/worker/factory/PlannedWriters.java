package dev.millrace.connect.worker.factory;

import dev.millrace.connect.deploy.Deployment;
import dev.millrace.connect.deploy.history.History;
import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.StartAfter;
import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.job.PlannedOrigins;
import dev.millrace.connect.worker.storage.TaskPositions;
import dev.millrace.connect.worker.storage.WorkerStorage;
import dev.millrace.connect.worker.supervision.StartOrder;
import dev.millrace.rows.connect.Mirror;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.AuthorizationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists the mirrors and jobs of the workers, with the topics that their pipelines have planned for them.
 *
 * @param local returns the deployment of this process, which no topic stores
 */
public record PlannedWriters(
        String historyTopic,
        Clients clients,
        WorkerStorage storage,
        Admin admin,
        Supplier<@Nullable Deployment> local) {
    private static final Logger LOG = LoggerFactory.getLogger(PlannedWriters.class);

    /** Returns those that a job may have to wait for; none if the workers have no mirror. May wait for the brokers. */
    @SuppressWarnings("MixedMutabilityReturnType")
    List<PlannedOrigins.Writer> before(String job, StartOrder order) {
        Collection<ConnectorPlan> connectors =
                storage.plan().image().connectors().values();
        if (connectors.stream().noneMatch(connector -> Mirror.isEnabled(connector.config()))) {
            return List.of();
        }
        Map<String, List<String>> topics = claims(job);
        List<PlannedOrigins.Writer> writers = new ArrayList<>();
        for (ConnectorPlan connector : connectors) {
            String name = connector.name();
            boolean isMirror = Mirror.isEnabled(connector.config());
            if (!name.equals(job)
                    && (isMirror || connector.config().containsKey(AbstractJobConnector.APPLICATION_ID))) {
                TaskPositions positions = Objects.requireNonNull(storage.positionsOf(name, admin));
                boolean startsLater = StartAfter.of(connector.config()).contains(job);
                // A writer that has caught up without a claim has no input, or runs on an earlier release.
                // A mirror claims an added table only after its restart, and a job over plain input claims no topic.
                writers.add(new PlannedOrigins.Writer(
                        isMirror,
                        topics.getOrDefault(name, List.of()),
                        positions::notes,
                        read -> !startsLater
                                && positions.awaitsClaimOf(name, isMirror ? read : Set.of())
                                && order.isBehind(name),
                        () -> !startsLater && order.isCatchingUp(name),
                        topic -> order.lacksTable(name, topic)));
            }
        }
        return writers;
    }

    /** Returns the planned topics of the connectors beside this one. May wait for the brokers. */
    Map<String, List<String>> claims(String connector) {
        Deployment own = local.get();
        if (own != null && own.claims().containsKey(connector)) {
            return own.claims();
        }
        Map<String, byte[]> records = new HashMap<>();
        try (BoundedReader reader = clients.storageReader()) {
            reader.follow(
                    reader.partitions(historyTopic),
                    new HashMap<>(),
                    record -> records.compute(
                            new String(record.key(), StandardCharsets.UTF_8), (key, old) -> record.value()));
        } catch (AuthorizationException e) {
            LOG.debug("These workers keep no deployments: topic={}", historyTopic, e);
        }
        var history = new History(records, (key, value) -> {});
        Map<String, List<String>> claims = new HashMap<>();
        history.connectors().forEach(name -> history.newest(name).ifPresent(last -> claims.put(name, last.claims())));
        return claims;
    }
}
