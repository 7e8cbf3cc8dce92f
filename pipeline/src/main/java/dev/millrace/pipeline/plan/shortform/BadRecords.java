package dev.millrace.pipeline.plan.shortform;

import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.plan.shortform.type.Draft;
import dev.millrace.pipeline.plan.shortform.type.SourceType;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Sets bad records aside if the pipeline has {@code tolerance: all}. Otherwise the first one fails its part. */
final class BadRecords {

    /** A dead letter is larger than its record, which may have been too large itself. */
    static final Pipeline.Topic TOPIC =
            new Pipeline.Topic(null, null, Map.of("max.message.bytes", Integer.toString(16 << 20)));

    private static final String LOG_AND_CONTINUE = "org.apache.kafka.streams.errors.LogAndContinue";

    private final Pipeline.Errors errors;
    private final Set<String> topics;

    BadRecords(Pipeline.Errors errors) {
        this.errors = errors;
        this.topics = new LinkedHashSet<>(errors.deadLetterTopics());
    }

    void addTo(Draft source, SourceType type) {
        String topic = topic(source.connectorName() + "-malformed");
        if (errors.tolerated() && type.setAside(topic, source)) {
            topics.add(topic);
        }
        addTo(source);
    }

    void addTo(Draft draft) {
        if (errors.tolerated()) {
            draft.set("errors.tolerance", "all");
            draft.set(ConnectorDefinition.DLQ_TOPIC, topic(draft.connectorName() + "-errors"));
            draft.set("errors.deadletterqueue.context.headers.enable", "true");
            topics.add(draft.config().get(ConnectorDefinition.DLQ_TOPIC));
        }
    }

    /** @param connectorName the job's name on the workers */
    void addTo(Map<String, String> job, String connectorName) {
        if (errors.tolerated()) {
            job.putIfAbsent("deserialization.exception.handler", LOG_AND_CONTINUE + "ExceptionHandler");
            job.putIfAbsent("processing.exception.handler", LOG_AND_CONTINUE + "ProcessingExceptionHandler");
            topics.add(job.computeIfAbsent(
                    "errors.dead.letter.queue.topic.name", setting -> topic(connectorName + "-errors")));
        }
    }

    /** Returns the key {@code errors} with the topics so far. */
    Pipeline.Errors errors() {
        return new Pipeline.Errors(errors.tolerated(), List.copyOf(topics));
    }

    private String topic(String own) {
        return errors.deadLetterTopics().isEmpty()
                ? own
                : errors.deadLetterTopics().get(0);
    }
}
