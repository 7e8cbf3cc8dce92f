package dev.millrace.pipeline.operate.rewind;

import static dev.millrace.connect.json.LenientJson.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.millrace.connect.worker.client.TopicKindClient;
import dev.millrace.connect.worker.storage.ClusterAdmin;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.pipeline.operate.Suspension;
import dev.millrace.pipeline.operate.purge.BrokerCleanup;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.TopicExistsException;

/** Replaces topics by empty ones. A note has their settings while they are missing. */
final class TopicRenewal {

    private static final String NOTE = "topics";
    private static final int ATTEMPTS = 20;
    private static final long PAUSE_MS = 100;

    /** Many topics have the same. */
    private record Form(int partitions, short replicas, Map<String, String> config) {}

    private record Noted(Form form, List<String> topics) {}

    private final OperationContext context;
    private final Suspension suspension;
    private final ClusterAdmin cluster;
    private final Map<String, Form> forms = new TreeMap<>();

    TopicRenewal(OperationContext context, Suspension suspension) {
        this.context = context;
        this.suspension = suspension;
        this.cluster = context.worker().worker().cluster();
        for (String connector : suspension.connectors()) {
            try {
                for (Noted noted :
                        JSON.readValue(suspension.notes(connector).getOrDefault(NOTE, "[]"), Noted[].class)) {
                    noted.topics().forEach(topic -> forms.put(topic, noted.form()));
                }
            } catch (JsonProcessingException e) {
                throw new PipelineException(
                        "the notes of " + connector
                                + " are damaged: delete its pipeline with --purge, and apply it again",
                        e);
            }
        }
    }

    /** Returns the topics whose renewal an earlier attempt has begun. */
    Set<String> begun() {
        return Set.copyOf(forms.keySet());
    }

    /** Renews these topics and the {@link #begun} ones. */
    void renew(Set<String> topics) throws InterruptedException {
        describe(topics);
        List<Noted> noted = forms.keySet().stream().collect(Collectors.groupingBy(forms::get)).entrySet().stream()
                .map(alike -> new Noted(alike.getKey(), alike.getValue()))
                .toList();
        suspension.note(
                suspension.connectors().get(0), NOTE, JSON.valueToTree(noted).toString());
        for (Map.Entry<String, Form> topic : forms.entrySet()) {
            Form form = topic.getValue();
            replace(new NewTopic(topic.getKey(), form.partitions(), form.replicas()).configs(form.config()));
        }
        suspension.connectors().stream()
                .filter(connector -> suspension.notes(connector).containsKey(NOTE))
                .forEach(connector -> suspension.note(connector, NOTE, "[]"));
    }

    private void describe(Set<String> topics) {
        try (TopicKindClient kinds = context.worker().worker().topicKinds()) {
            var settings = kinds.settings(topics, (topic, failure) -> {
                throw failure;
            });
            cluster.describe(topics)
                    .forEach((topic, found) -> forms.put(
                            topic,
                            new Form(
                                    found.partitions().size(),
                                    (short) found.partitions().get(0).replicas().size(),
                                    Objects.requireNonNull(settings.get(topic)).own())));
        }
    }

    /** Any client that asks for the missing topic can have the broker create it with the defaults. */
    private void replace(NewTopic topic) throws InterruptedException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            new BrokerCleanup(context.worker()).deleteTopics(Set.of(topic.name()));
            context.progress("emptying topic " + topic.name());
            var answer = cluster.client().createTopics(List.of(topic)).all().thenApply(created -> true);
            if (cluster.find(answer, "create topic " + topic.name(), TopicExistsException.class)
                    .isPresent()) {
                return;
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        }
        throw new PipelineException(
                "another client creates topic " + topic.name() + " whenever it is deleted: stop that client");
    }
}
