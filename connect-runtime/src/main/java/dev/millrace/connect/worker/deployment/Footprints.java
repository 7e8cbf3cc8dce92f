package dev.millrace.connect.worker.deployment;

import dev.millrace.connect.deploy.ClaimRules;
import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.deploy.Step;
import dev.millrace.connect.deploy.TopicKind;
import dev.millrace.connect.deploy.history.Footprint;
import dev.millrace.connect.deploy.history.Footprint.Stage;
import dev.millrace.connect.deploy.history.History;
import dev.millrace.connect.deploy.history.Inventory;
import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plugin.PluginNotFoundException;
import dev.millrace.connect.plugin.PluginType;
import dev.millrace.connect.plugin.UsualSettings;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.client.TopicKindClient;
import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.definition.DeadLetterSettings;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and updates the {@link Footprint} of connectors during one request. One thread. */
public final class Footprints implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Footprints.class);
    private static final List<String> SIDE_TOPICS = List.of(
            ConnectorDefinition.DLQ_TOPIC,
            DeadLetterSettings.TOPIC_OF_JOB,
            "offsets.storage.topic",
            "schema.history.internal.kafka.topic");

    private final ConnectWorker worker;
    private final InventoryStore store;
    private final Map<String, String> topicIds;

    /** @param withHistory false for a run, which stores none */
    public Footprints(ConnectWorker worker, boolean withHistory) {
        this(worker, new InventoryStore(worker, withHistory));
    }

    Footprints(ConnectWorker worker, InventoryStore store) {
        this.worker = worker;
        this.store = store;
        this.topicIds = worker.worker().cluster().topicIds();
    }

    public Inventory inventory() {
        return store.inventory();
    }

    /** Returns whether a connector's topics are on other brokers. Those with the same names here are not its own. */
    public static boolean usesOtherBrokers(Map<String, String> config) {
        return Stream.of("producer.override.", "consumer.override.")
                .anyMatch(client -> config.containsKey(client + "bootstrap.servers"));
    }

    /** Returns a copy of the stored footprint. For a connector of an earlier release, it is derived from the revisions. */
    public Footprint stored(String connector) {
        History history = inventory().history();
        return history.footprint(connector)
                .map(stored -> stored.copy(stored.deployment(), stored.stage()))
                .orElseGet(() -> {
                    Footprint derived = Footprint.empty();
                    history.revisions(connector)
                            .forEach(revision -> add(derived, connector, revision.config(), revision.claims()));
                    return derived;
                });
    }

    /**
     * Returns the footprint with all that has happened since it was stored.
     *
     * @param claims the present ones
     */
    public Footprint current(String connector, List<String> claims) {
        Footprint footprint = stored(connector);
        ConnectorPlan present = inventory().connectors().get(connector);
        if (present != null) {
            footprint = footprint.copy(footprint.deployment(), Stage.USED);
            add(footprint, connector, present.config(), claims);
            if (isSource(present.config()) && !usesOtherBrokers(present.config())) {
                footprint.written().addAll(worker.worker().storage().statuses().topics(connector));
            }
        }
        footprint.written().addAll(withKind(footprint));
        footprint.found().addAll(replaced(footprint));
        return footprint;
    }

    /** Finds the topics that the tracking misses, such as those of empty tables. Only a pipeline gives a topic a kind. */
    private Set<String> withKind(Footprint footprint) {
        List<String> untracked = topicIds.keySet().stream()
                .filter(topic -> footprint.claims(topic)
                        && !footprint.written().contains(topic)
                        && !footprint.found().contains(topic))
                .toList();
        try (TopicKindClient kinds = worker.worker().topicKinds()) {
            var settings = kinds.settings(
                    untracked,
                    (topic, e) -> LOG.debug("A topic counts as foreign: topic={} error={}", topic, e.getMessage()));
            settings.values().removeIf(topic -> TopicKind.of(topic.own()).isEmpty());
            return settings.keySet();
        }
    }

    /** Returns the topics that others have created and written after the connector's deletion. Any client's request can create an empty one. */
    private Set<String> replaced(Footprint footprint) {
        Set<String> replaced = footprint.ids().entrySet().stream()
                .filter(former -> !topicIds.getOrDefault(former.getKey(), former.getValue())
                        .equals(former.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        return replaced.isEmpty() ? replaced : worker.worker().cluster().withRecords(replaced::contains);
    }

    /** Stores the footprints that a rollout is about to leave. The first connector's has the created topics. */
    void before(List<Step> steps, List<String> created, Consumer<Diagnostic> warnings) {
        for (Step step : steps) {
            if (stored(step.connector()).stage() == Stage.PURGING) {
                warnings.accept(Diagnostic.warning(
                        step.connector(),
                        "its purge has not finished, so it continues with a part of its data: to begin from nothing, run millrace delete "
                                + Objects.requireNonNullElse(step.deployment(), step.connector())
                                + " --purge, and apply again"));
            }
        }
        save(() -> {
            Map<String, Footprint> next = new HashMap<>();
            steps.forEach(step -> next.put(step.connector(), after(step, next.isEmpty() ? created : List.of())));
            return next;
        });
    }

    private Footprint after(Step step, List<String> created) {
        Footprint next = current(step.connector(), List.of()).copy(step.deployment(), Stage.USED);
        next.ids().clear();
        if (step.after() == null) {
            next.ids().putAll(topicIds);
            next.ids().keySet().removeIf(topic -> !next.hasCreated(topic));
            return next;
        }
        Map<String, String> config = step.after().config();
        Footprint planned = Footprint.empty();
        add(planned, step.connector(), config, step.claims());
        List<String> guessed = isSource(config) && step.claims().isEmpty() ? possibleTopics(config) : List.of();
        next.watch(
                Stream.of(planned.watched(), planned.claims(), planned.written(), guessed, created)
                        .flatMap(Collection::stream)
                        .toList(),
                topicIds.keySet());
        add(next, step.connector(), config, step.claims());
        next.declared().addAll(created);
        return next;
    }

    /** A wrong guess only keeps a topic from being purged. */
    private static List<String> possibleTopics(Map<String, String> source) {
        List<String> named = UsualSettings.topics(source, UsualSettings.TOPIC_PREFIX)
                .filter(Topic::isValid)
                .map(start -> start + Footprint.ANY)
                .toList();
        return named.isEmpty() || source.containsKey("transforms") ? List.of(Footprint.ANY) : named;
    }

    private void add(Footprint footprint, String connector, Map<String, String> config, List<String> claims) {
        if (usesOtherBrokers(config)) {
            return;
        }
        claims.forEach(claim -> (ClaimRules.isPrefix(claim) ? footprint.claims() : footprint.written()).add(claim));
        Stream.concat(
                        SIDE_TOPICS.stream()
                                .map(setting -> config.getOrDefault(setting, "").strip()),
                        DeadLetterSettings.topicsOfMalformedInput(config).stream())
                .filter(Topic::isValid)
                .forEach(footprint.written()::add);
        String application = config.get(AbstractJobConnector.APPLICATION_ID);
        if (application != null) {
            footprint.applications().add(application);
            footprint.watched().add(application + "-" + Footprint.ANY);
        } else if (!isSource(config)) {
            footprint.groups().add(Clients.sinkGroup(connector, config));
        }
    }

    public boolean isSource(Map<String, String> config) {
        try {
            return worker.worker().plugins().connector(config).type() == PluginType.SOURCE;
        } catch (PluginNotFoundException e) {
            // The plugin of a deleted connector may be gone.
            return Stream.of(
                            AbstractJobConnector.APPLICATION_ID,
                            ConnectorDefinition.TOPICS,
                            ConnectorDefinition.TOPICS_REGEX)
                    .noneMatch(config::containsKey);
        }
    }

    /**
     * Stores footprints, if any has changed. A purged connector loses its saved offsets, which point into deleted topics.
     *
     * @param footprints called again within the write, since another worker may have noted and created the same topics meanwhile
     */
    public void save(Supplier<Map<String, Footprint>> footprints) {
        boolean same = footprints.get().entrySet().stream()
                .allMatch(next -> inventory().history().footprint(next.getKey()).equals(Optional.of(next.getValue())));
        if (store.hasHistory() && !same) {
            store.updateHistory(inventory -> footprints.get().forEach((connector, footprint) -> {
                History history = inventory.history();
                history.setFootprint(connector, footprint);
                if (footprint.stage() == Stage.PURGED) {
                    history.offsets(connector).forEach(saved -> history.removeOffsets(connector, saved.number()));
                }
            }));
        }
    }

    @Override
    public void close() {
        store.close();
    }
}
