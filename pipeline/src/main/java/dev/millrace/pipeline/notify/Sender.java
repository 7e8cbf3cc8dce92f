package dev.millrace.pipeline.notify;

import static java.util.Objects.requireNonNull;

import dev.millrace.connect.deploy.Deployment;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.deployment.Annotations;
import dev.millrace.connect.worker.deployment.Notes;
import dev.millrace.pipeline.declaration.HookUrl;
import dev.millrace.pipeline.verdict.PipelineVerdict;
import dev.millrace.pipeline.verdict.Verdicts;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the messages of all deployed pipelines while its worker is the first of the group. It posts and then stores the outbox, so a kill
 * between the two repeats a message and loses none. Without the brokers, the last sender goes on from its memory. One thread.
 */
final class Sender {

    private static final Logger LOG = LoggerFactory.getLogger(Sender.class);
    private static final long STORAGE_PAUSE_MS = 10_000;

    /** A former sender that was cut off stores its outboxes late. */
    private static final long RELOAD_MS = 300_000;

    private static final long VERDICTS_MS = 2_000;

    private final ConnectWorker worker;
    private final InstantSource clock;
    private final Webhook webhook;
    private final Notes<Outbox> stored;
    private final Map<String, Deployment> pipelines = new TreeMap<>();
    private final Map<String, Alerts> alerts = new HashMap<>();
    private final Map<String, Outbox> outboxes = new HashMap<>();
    private final Set<String> unsaved = new HashSet<>();
    private List<PipelineVerdict> verdicts = List.of();
    private long verdictsMs;
    private boolean isFirst;
    private long planVersion;
    private long reloadMs;
    private long storageMs;

    Sender(ConnectWorker worker) {
        this.worker = worker;
        this.clock = worker.clock();
        this.webhook = new Webhook(clock);
        this.stored = Outbox.stored(worker);
    }

    void step(boolean hooksChanged) throws InterruptedException {
        if (hooksChanged) {
            reloadMs = 0;
        }
        RunningWorker running = worker.worker();
        Set<String> workers = running.workers();
        if (!workers.isEmpty()) {
            isFirst = Collections.min(workers).equals(worker.settings().workerId());
        }
        if (!isFirst) {
            pipelines.clear();
            alerts.clear();
            reloadMs = 0;
        } else if (clock.millis() >= reloadMs
                || running.storage().plan().image().version() != planVersion) {
            withStorage(this::reload);
        }
        withStorage(this::save);
        for (Map.Entry<String, Deployment> pipeline : pipelines.entrySet()) {
            look(pipeline.getKey(), pipeline.getValue());
        }
    }

    private void look(String name, Deployment pipeline) throws InterruptedException {
        Alerts decider = alerts.computeIfAbsent(name, first -> new Alerts());
        long nowMs = clock.millis();
        decider.onLook(sights(pipeline, nowMs), nowMs);
        if (decider.decide(outbox(name), nowMs).equals(outbox(name))
                && !outbox(name).isDue(nowMs)) {
            return;
        }
        withStorage(this::load); // The previous sender may have posted it meanwhile.
        Outbox next = decider.decide(outbox(name), nowMs);
        if (next.isDue(nowMs)) {
            var url = new HookUrl(pipeline.annotations().getOrDefault(Deployment.NOTIFY, ""));
            next = webhook.post(() -> url.resolve(worker.worker().secrets()::resolve), name, next);
            next.warning()
                    .ifPresent(warning -> LOG.warn(
                            "A message is not delivered, will try again: pipeline={} error={}", name, warning));
        }
        outboxes.put(name, next);
        unsaved.add(name);
        withStorage(this::save);
    }

    private Map<String, Sight> sights(Deployment pipeline, long nowMs) {
        Map<String, Sight> sights = Sight.of(worker.worker(), pipeline.claims().keySet());
        // The event of a failure is made at once, and needs its tables then.
        if (nowMs >= verdictsMs || sights.values().stream().anyMatch(sight -> sight.state() == Sight.State.FAILED)) {
            verdicts =
                    Verdicts.of(worker.worker(), worker.worker().deployments().last(), nowMs);
            verdictsMs = nowMs + VERDICTS_MS;
        }
        verdicts.stream()
                .filter(verdict -> Objects.equals(verdict.name(), pipeline.name()))
                .forEach(verdict -> Impact.addTo(sights, verdict));
        return sights;
    }

    private Outbox outbox(String name) {
        return outboxes.getOrDefault(name, Outbox.EMPTY);
    }

    private void reload() {
        long version = worker.worker().storage().plan().image().version();
        List<Deployment> deployments = new Annotations(worker).deployments(0);
        load();
        pipelines.clear();
        deployments.stream()
                .filter(pipeline -> pipeline.annotations().containsKey(Deployment.NOTIFY))
                .forEach(pipeline -> pipelines.put(requireNonNull(pipeline.name()), pipeline));
        alerts.keySet().retainAll(pipelines.keySet());
        outboxes.keySet().stream().filter(name -> !pipelines.containsKey(name)).forEach(unsaved::add);
        outboxes.keySet().retainAll(pipelines.keySet());
        planVersion = version;
        reloadMs = clock.millis() + RELOAD_MS;
    }

    private void load() {
        Map<String, Outbox> all = stored.all();
        all.keySet().removeAll(unsaved);
        outboxes.keySet().retainAll(unsaved);
        outboxes.putAll(all);
    }

    private void save() {
        if (worker.worker().disks().trouble().isPresent()) {
            return; // Each write would hold up the messages until its timeout.
        }
        for (String name : List.copyOf(unsaved)) {
            stored.set(name, outboxes.get(name));
            unsaved.remove(name);
        }
    }

    private void withStorage(Runnable access) {
        try {
            if (clock.millis() >= storageMs && !worker.worker().workers().isEmpty()) {
                access.run();
            }
        } catch (KafkaException e) {
            storageMs = clock.millis() + STORAGE_PAUSE_MS;
            LOG.warn("The state of notify is not read or stored, will try again: error={}", e.toString());
        }
    }
}
