package dev.millrace.schemas.client;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the schema that a record names. Each context of a registry has ids of its own, and a record names no context. So the context is
 * the one in which a subject of the record's topic has the id, and else the default one. Any thread.
 */
final class ContextSearch {

    private static final Logger LOG = LoggerFactory.getLogger(ContextSearch.class);

    private final Registry registry;
    private final String part;
    private final SubjectNameStrategy strategy;

    ContextSearch(Registry registry, String part, SubjectNameStrategy strategy) {
        this.registry = registry;
        this.part = part;
        this.strategy = strategy;
    }

    @Nullable
    StoredSchema find(String topic, SchemaName name) {
        if (name.id() instanceof UUID guid) {
            return registry.byGuid(guid);
        }
        int id = (Integer) name.id();
        // A dead letter has the bytes of its origin, but a job may also pass the letter's headers on with new bytes.
        List<String> topics = name.origin() == null ? List.of(topic) : List.of(topic, name.origin());
        StoredSchema ofDefault = null;
        for (String each : topics) {
            // The registry searches all contexts for the subject, and then the default context for any subject.
            String subject = each + "-" + part;
            StoredSchema found = registry.byId(id, subject);
            if (found != null && subject.equals(found.bareSubject())) {
                return found;
            }
            ofDefault = found;
        }
        boolean isFinal = ofDefault == null ? strategy == SubjectNameStrategy.TOPIC : ofDefault.subject() == null;
        return isFinal ? ofDefault : amongContexts(topics, id, ofDefault);
    }

    private @Nullable StoredSchema amongContexts(List<String> topics, int id, @Nullable StoredSchema ofDefault) {
        if (ofDefault != null && isOfTopicAndRecord(ofDefault, topics)) {
            return ofDefault;
        }
        List<StoredSchema> others = registry.contexts().stream()
                .map(context -> registry.byId(id, context))
                .filter(Objects::nonNull)
                .toList();
        for (StoredSchema other : others) {
            if (isOfTopicAndRecord(other, topics)) {
                return other;
            }
        }
        if (ofDefault == null) {
            return others.size() == 1 ? others.get(0) : null;
        }
        if (others.stream().anyMatch(other -> !other.text().equals(ofDefault.text()))) {
            LOG.warn(
                    "Topic {}: schema {} differs between the registry's contexts, and no subject of the topic has it, so that"
                            + " of subject {} is used; if it is the wrong one, register the right one under {}-{} in its context",
                    topics.get(0),
                    id,
                    ofDefault.subject(),
                    topics.get(0),
                    part);
        }
        return ofDefault;
    }

    /** Returns whether a subject has the form of TopicRecordNameStrategy. */
    private static boolean isOfTopicAndRecord(StoredSchema schema, List<String> topics) {
        String subject = schema.bareSubject();
        return subject != null
                && topics.stream().anyMatch(topic -> subject.matches(Pattern.quote(topic) + "-(?!key$|value$)[^-]+"));
    }
}
