package dev.millrace.connect.worker.deployment;

import dev.millrace.connect.deploy.ApplyRequest;
import dev.millrace.connect.deploy.ClaimRules;
import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.deploy.Repair;
import dev.millrace.connect.deploy.StaleOffsets;
import dev.millrace.connect.deploy.Step;
import dev.millrace.connect.deploy.TopicKind;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.SourceReload;
import dev.millrace.connect.worker.client.TopicKindClient;
import dev.millrace.connect.worker.storage.ClusterAdmin;
import dev.millrace.rows.contract.end.SourceEnd;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Finds the existing topics of a request that lack their kind, and the sources that would continue behind the rows of a deleted topic. */
final class Repairs implements Repair.Finder {

    private static final int NAMED_MAX = 5;

    private final ConnectWorker worker;
    private final ApplyRequest request;
    private final TopicKindClient kinds;
    private final ClusterAdmin cluster;
    private final Map<String, ApplyRequest.Topic> declared = new HashMap<>();

    /** @param request with its claims */
    Repairs(ConnectWorker worker, ApplyRequest request, TopicKindClient kinds) {
        this.worker = worker;
        this.request = request;
        this.kinds = kinds;
        this.cluster = worker.worker().cluster();
        request.topics().forEach(topic -> declared.put(topic.name(), topic));
    }

    @Override
    @SuppressWarnings("MixedMutabilityReturnType")
    public List<Repair> find(List<Step> steps, Consumer<Diagnostic> problems) {
        // A claim of one topic that the request does not declare means that its client looks after the topics.
        List<ApplyRequest.Wanted> writers = request.connectors().stream()
                .filter(wanted -> !wanted.claims().isEmpty()
                        && wanted.claims().stream()
                                .allMatch(claim -> ClaimRules.isPrefix(claim) || declared.containsKey(claim)))
                .toList();
        if (writers.isEmpty() && declared.isEmpty()) {
            return List.of();
        }
        Set<String> existing = new TreeSet<>(cluster.topics());
        existing.removeIf(topic ->
                !declared.containsKey(topic) && writerOf(topic, writers).isEmpty());
        Map<String, TopicKindClient.Settings> settings = kinds.settings(
                existing,
                (topic, e) -> problems.accept(Diagnostic.warning(
                        "", "topic " + topic + " may lose records before they are read: " + e.getMessage())));
        List<Repair> repairs = new ArrayList<>();
        for (Step step : steps) {
            writers.stream()
                    .filter(wanted -> wanted.name().equals(step.connector())
                            && !step.change().job())
                    .flatMap(source -> reload(step, source.claims(), existing, settings, problems).stream())
                    .forEach(repairs::add);
        }
        new TreeMap<>(settings)
                .forEach((topic, present) -> wantedKind(topic, writers)
                        .filter(kind -> kind.replaces(present.own()))
                        .ifPresent(kind -> repairs.add(change(topic, resolved(topic, kind, problems)))));
        return repairs;
    }

    private static Optional<ApplyRequest.Wanted> writerOf(String topic, List<ApplyRequest.Wanted> writers) {
        return writers.stream()
                .filter(wanted -> ClaimRules.covers(wanted.claims(), topic))
                .findFirst();
    }

    private Optional<TopicKind> wantedKind(String topic, List<ApplyRequest.Wanted> writers) {
        if (declared.containsKey(topic)) {
            return TopicKind.of(declared.get(topic).config());
        }
        return writerOf(topic, writers).flatMap(source -> TopicKindClient.createdBy(source.config(), topic));
    }

    private TopicKind resolved(String topic, TopicKind kind, Consumer<Diagnostic> problems) {
        try {
            return kinds.resolve(topic, kind);
        } catch (KafkaException e) {
            problems.accept(Diagnostic.warning("", "the keys of topic " + topic + " are not known: " + e.getMessage()));
            return kind;
        }
    }

    /** A login with the rights that earlier releases asked for may not change topics, and still has to deploy. */
    private Repair change(String topic, TopicKind kind) {
        return new Repair(
                "change topic " + topic + " to " + kind.effect(), false, () -> kinds.change(topic, kind), () -> {});
    }

    private Optional<Repair> reload(
            Step source,
            List<String> claims,
            Set<String> existing,
            Map<String, TopicKindClient.Settings> settings,
            Consumer<Diagnostic> problems) {
        Set<String> established = existing.stream()
                .filter(topic -> ClaimRules.covers(claims, topic))
                .collect(Collectors.toSet());
        // A client that asks for a deleted topic has the broker create it again, with the defaults.
        Set<String> withDefaults = established.stream()
                .filter(topic -> settings.containsKey(topic)
                        && TopicKind.isOpenIn(settings.get(topic).own()))
                .collect(Collectors.toSet());
        if (!withDefaults.isEmpty()) {
            established.removeAll(cluster.neverWritten(withDefaults));
        }
        established.removeAll(replaced(source.connector(), established));
        Map<String, String> config = Objects.requireNonNull(source.after()).config();
        SourceEnd end = worker.worker().plugins().ends().source(config);
        var reload = new SourceReload(worker, source.connector(), config, new StaleOffsets(config, end, established));
        List<String> tables = reload.partitions().stream()
                .map(partition -> end.originOf(config, partition)
                        .map(SourceEnd.Origin::name)
                        .orElse("a table"))
                .distinct()
                .sorted()
                .toList();
        if (tables.isEmpty()) {
            return Optional.empty();
        }
        var repair = new Repair("reset offsets of " + source.connector(), true, reload::begin, reload::end);
        String what = established.isEmpty()
                ? "all its input"
                : tables.stream().limit(NAMED_MAX).collect(Collectors.joining(", "))
                        + (tables.size() > NAMED_MAX ? " and " + (tables.size() - NAMED_MAX) + " more" : "");
        if (!established.isEmpty() && reload.partitions().stream().allMatch(partition -> hasLeft(partition, claims))) {
            return Optional.of(repair);
        }
        problems.accept(Diagnostic.warning(
                source.connector(),
                "the topic that had its rows is gone, so it reads " + what + " again: a target without keys, or a job"
                        + " that has kept its state, gets those rows a second time"));
        return Optional.of(repair);
    }

    /** Returns whether an offset is that of a table which a mirror no longer selects. */
    private static boolean hasLeft(Map<String, ? extends @Nullable Object> partition, List<String> claims) {
        String topic = StaleOffsets.mirroredTopicOf(partition);
        return topic != null && !ClaimRules.covers(claims, topic);
    }

    /** Returns the topics that are others than those of the same names that the source has written to. */
    private Set<String> replaced(String source, Set<String> topics) {
        Map<String, Uuid> written = worker.worker().storage().statuses().topicIds(source);
        written.entrySet()
                .removeIf(topic ->
                        !topics.contains(topic.getKey()) || topic.getValue().equals(Uuid.ZERO_UUID));
        Map<String, Uuid> present = cluster.idsOf(written.keySet());
        present.entrySet().removeAll(written.entrySet());
        return present.keySet();
    }
}
