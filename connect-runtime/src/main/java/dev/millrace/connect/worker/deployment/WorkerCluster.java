package dev.millrace.connect.worker.deployment;

import dev.millrace.connect.deploy.ApplyRequest;
import dev.millrace.connect.deploy.Change;
import dev.millrace.connect.deploy.ConnectCluster;
import dev.millrace.connect.deploy.History;
import dev.millrace.connect.deploy.Problem;
import dev.millrace.connect.deploy.Revision;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.PlanCommand;
import dev.millrace.connect.worker.ConfigSecrets;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.ConnectorCheck;
import dev.millrace.connect.worker.RequestRefusedException;
import dev.millrace.connect.worker.client.DeclaredTopics;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The cluster as this worker sees it during one request. The history has configs as the config topic stores them. */
final class WorkerCluster implements ConnectCluster {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerCluster.class);

    private final ConnectWorker worker;
    private final ConfigSecrets secrets;
    private final InstantSource clock;
    private final HistoryTopic topic;
    private final boolean withHistory;
    private final History history;
    private final DeclaredTopics topics;

    WorkerCluster(ConnectWorker worker, InstantSource clock, boolean withHistory) {
        this.withHistory = withHistory;
        this.worker = worker;
        this.clock = clock;
        this.secrets = ConfigSecrets.of(worker);
        this.topics = new DeclaredTopics(worker.worker().admin());
        this.topic = new HistoryTopic(worker);
        this.history = new History(withHistory ? topic.read() : Map.of(), topic::write);
        // Another worker may have served the previous request.
        worker.worker()
                .storage()
                .log()
                .readToEndNow(worker.settings().configTopic().name());
    }

    History history() {
        return history;
    }

    Map<String, ConnectorPlan> plans() {
        return worker.worker().storage().plan().image().connectors();
    }

    /** Reveals a config, unless the worker lacks its key. A retired key must not block later deployments. */
    Map<String, String> comparable(Map<String, String> stored) {
        try {
            return secrets.revealed(stored);
        } catch (ConfigException e) {
            LOG.debug("A config stays encrypted: error={}", e.getMessage());
            return stored;
        }
    }

    @Override
    public Map<String, String> mask(Map<String, String> config) {
        return secrets.masked(config);
    }

    @Override
    public Set<String> names() {
        return plans().keySet();
    }

    @Override
    public Optional<Deployed> connector(String name) {
        return Optional.ofNullable(plans().get(name))
                .map(plan -> new Deployed(comparable(plan.config()), plan.target()));
    }

    @Override
    public Map<String, Owner> owners() {
        Map<String, Owner> owners = new HashMap<>();
        plans().forEach((name, plan) -> lastRevision(name).ifPresent(last -> {
            if (last.deployment() != null) {
                owners.put(
                        name,
                        new Owner(last.deployment(), last.action() == Change.Action.NONE || !matches(last, plan)));
            }
        }));
        return owners;
    }

    /** Returns the newest revision, unless it is a deletion. */
    private Optional<Revision> lastRevision(String name) {
        return history.newest(name).filter(last -> last.action() != Change.Action.DELETE);
    }

    boolean matches(Revision revision, ConnectorPlan plan) {
        return revision.config().equals(plan.config())
                || comparable(revision.config()).equals(comparable(plan.config()));
    }

    @Override
    public List<Problem> validate(String name, Map<String, String> config) {
        return ConnectorCheck.problems(name, () -> worker.validate(config));
    }

    @Override
    public List<ApplyRequest.Topic> missingTopics(List<ApplyRequest.Topic> declared, Consumer<Problem> problems) {
        if (declared.isEmpty()) {
            return List.of();
        }
        List<ApplyRequest.Topic> missing =
                topics.missing(declared, error -> problems.accept(Problem.error("", "", error)));
        declared.stream()
                .filter(wanted -> !missing.contains(wanted))
                .flatMap(existing -> topics.differences(existing).stream())
                .forEach(difference -> problems.accept(Problem.warning("", difference)));
        return missing;
    }

    @Override
    public void createTopic(ApplyRequest.Topic wanted) {
        topics.create(wanted);
    }

    @Override
    public void create(String name, Deployed connector) {
        Map<String, String> stored = secrets.toStore(connector.config());
        worker.execute(new PlanCommand.CreateConnector(name, stored, connector.state()));
        secrets.warnIfReadable(stored);
    }

    @Override
    public void update(String name, Map<String, String> config) {
        Map<String, String> stored = secrets.toStore(config);
        worker.execute(new PlanCommand.PutConnector(name, stored));
        secrets.warnIfReadable(stored);
    }

    @Override
    public void delete(String name) {
        worker.delete(name);
    }

    @Override
    public boolean isRefusal(RuntimeException failure) {
        return failure instanceof RequestRefusedException refused && refused.status() / 100 == 4;
    }

    @Override
    public void saveBefore(String name) {
        if (!withHistory) {
            return;
        }
        topic.ensure();
        ConnectorPlan plan = plans().get(name);
        Optional<Revision> last = lastRevision(name);
        if (plan != null && (last.isEmpty() || !matches(last.get(), plan))) {
            history.addRevision(
                    name,
                    Change.Action.NONE,
                    last.map(Revision::deployment).orElse(null),
                    plan.target(),
                    secrets.toStore(plan.config()),
                    clock.millis());
        }
    }

    @Override
    public void saveAfter(Change change, @Nullable String deployment) {
        if (!withHistory) {
            return;
        }
        String name = change.connector();
        Map<String, String> stored = change.action() == Change.Action.DELETE
                ? history.newest(name).orElseThrow().config()
                : plan(name).config();
        history.addRevision(name, change.action(), deployment, change.state(), secrets.toStore(stored), clock.millis());
    }

    ConnectorPlan plan(String name) {
        ConnectorPlan plan = plans().get(name);
        if (plan == null) {
            throw RequestRefusedException.notFound("Connector " + name + " not found");
        }
        return plan;
    }
}
