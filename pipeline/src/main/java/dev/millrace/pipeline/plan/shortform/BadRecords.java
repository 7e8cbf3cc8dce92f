package dev.millrace.pipeline.plan.shortform;

import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.rows.contract.end.SettingRole;
import dev.millrace.rows.contract.end.Topics;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Sets bad records aside if the pipeline has {@code tolerance: all}. Otherwise the first one fails its part. Malformed input
 * has a topic of its own, since it is in the pipeline's format, and dead letters are not.
 */
final class BadRecords {

    /** A dead letter is larger than its record, which may have been too large itself. */
    private static final String LETTER_BYTES_MAX = Integer.toString(16 << 20);

    static final Pipeline.Topic TOPIC = new Pipeline.Topic(null, null, Map.of("max.message.bytes", LETTER_BYTES_MAX));

    private static final String LOG_AND_CONTINUE = "org.apache.kafka.streams.errors.LogAndContinue";

    private final boolean tolerated;
    private final String malformed;
    private final String deadLetters;
    private final Set<String> topics;

    BadRecords(Pipeline pipeline) {
        List<String> listed = pipeline.errors().deadLetterTopics();
        this.tolerated = pipeline.errors().tolerated();
        this.malformed = listed.isEmpty() ? pipeline.name() + "-malformed" : listed.get(0);
        this.deadLetters = listed.isEmpty() ? pipeline.name() + "-errors" : listed.get(listed.size() - 1);
        this.topics = new LinkedHashSet<>(listed);
    }

    /** Call it after the source's transformations are added. */
    void addTo(SourceDraft source) {
        if (tolerated) {
            source.end().settings(SettingRole.MALFORMED).forEach(setting -> {
                source.set(setting, "dead-letter");
                source.set(setting + ".topic", malformed);
                String topic = source.get(setting + ".topic");
                topics.add(topic);
                source.exemptFromTransforms(topic);
            });
            tolerate(source);
        }
    }

    /** A sink of bad records has nowhere to put its own. */
    void addTo(SinkDraft sink) {
        if (tolerated && !sink.reads(Topics.one(deadLetters))) {
            tolerate(sink);
        }
    }

    void addTo(Map<String, String> job) {
        if (tolerated) {
            job.putIfAbsent("deserialization.exception.handler", LOG_AND_CONTINUE + "ExceptionHandler");
            job.putIfAbsent("processing.exception.handler", LOG_AND_CONTINUE + "ProcessingExceptionHandler");
            job.putIfAbsent("max.request.size", LETTER_BYTES_MAX);
            topics.add(job.computeIfAbsent("errors.dead.letter.queue.topic.name", setting -> deadLetters));
        }
    }

    private void tolerate(Draft<?> draft) {
        draft.set("errors.tolerance", "all");
        draft.set(ConnectorDefinition.DLQ_TOPIC, deadLetters);
        draft.set("errors.deadletterqueue.context.headers.enable", "true");
        topics.add(draft.get(ConnectorDefinition.DLQ_TOPIC));
    }

    /** Returns the key {@code errors} with the topics so far. */
    Pipeline.Errors errors() {
        return new Pipeline.Errors(tolerated, List.copyOf(topics));
    }
}
