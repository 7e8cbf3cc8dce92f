package dev.millrace.operations.records.format;

import dev.millrace.schemas.client.RegistryRefusedException;
import dev.millrace.schemas.client.RegistryUnavailableException;
import dev.millrace.schemas.client.Rule;
import dev.millrace.schemas.client.SchemaName;
import dev.millrace.schemas.client.StoredSchema;
import dev.millrace.schemas.client.TopicSchemas;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a schema is Avro, JSON or Protobuf. Any bytes may look like an id, so it also remembers for a while that the
 * registry lacks an id or does not answer. Any thread.
 */
final class SchemaTypes {

    private static final int ENTRIES_MAX = 10_000;
    private static final long FAILURE_KEPT_MS = 5_000;

    /**
     * The registry's answer.
     *
     * @param type null if the schema is unknown
     * @param outage why the registry could not be asked; null if it has answered
     * @param rule a rule that readers would have to run
     */
    record Answer(
            @Nullable String type,
            @Nullable String outage,
            @Nullable Rule rule,
            long untilMs) {}

    private record Key(String topic, Part part, SchemaName name) {}

    private final Function<Part, TopicSchemas> schemas;
    private final LongSupplier clockMs;
    private final Map<Key, Answer> answers = new ConcurrentHashMap<>();
    private volatile @Nullable Answer lastOutage;

    SchemaTypes(Function<Part, TopicSchemas> schemas, LongSupplier clockMs) {
        this.schemas = schemas;
        this.clockMs = clockMs;
    }

    Answer of(String topic, Part part, SchemaName name) {
        Key key = new Key(topic, part, name);
        Answer known = answers.get(key);
        if (known != null && (known.type() != null || isValid(known))) {
            return known;
        }
        Answer outage = lastOutage;
        if (outage != null && isValid(outage)) {
            return outage;
        }
        try {
            TopicSchemas ofPart = schemas.apply(part);
            StoredSchema stored = ofPart.find(topic, name);
            var answer = new Answer(
                    stored == null ? null : stored.type(),
                    null,
                    stored == null
                            ? null
                            : ofPart.rules().needed(stored, Rule.Use.READ).orElse(null),
                    clockMs.getAsLong() + FAILURE_KEPT_MS);
            if (answers.size() >= ENTRIES_MAX) {
                answers.clear();
            }
            answers.put(key, answer);
            return answer;
        } catch (RegistryUnavailableException | RegistryRefusedException e) {
            return onOutage(topic, part, name, String.valueOf(e.getMessage()));
        }
    }

    /** Notes that the registry has failed a request for a schema. */
    Answer onOutage(String topic, Part part, SchemaName name, String reason) {
        var outage = new Answer(null, reason, null, clockMs.getAsLong() + FAILURE_KEPT_MS);
        answers.remove(new Key(topic, part, name));
        lastOutage = outage;
        return outage;
    }

    private boolean isValid(Answer answer) {
        return clockMs.getAsLong() < answer.untilMs();
    }
}
