package dev.millrace.console.records.format;

import dev.millrace.schemas.client.Registry;
import dev.millrace.schemas.client.RegistryRefusedException;
import dev.millrace.schemas.client.RegistryUnavailableException;
import dev.millrace.schemas.client.StoredSchema;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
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
     */
    record Answer(@Nullable String type, @Nullable String outage, long untilMs) {}

    private final Supplier<Registry> registry;
    private final LongSupplier clockMs;
    private final Map<Object, Answer> answers = new ConcurrentHashMap<>();
    private volatile @Nullable Answer lastOutage;

    SchemaTypes(Supplier<Registry> registry, LongSupplier clockMs) {
        this.registry = registry;
        this.clockMs = clockMs;
    }

    /** Returns the answer for an id or a GUID. */
    Answer of(Object name) {
        Answer known = answers.get(name);
        if (known != null && (known.type() != null || isValid(known))) {
            return known;
        }
        Answer outage = lastOutage;
        if (outage != null && isValid(outage)) {
            return outage;
        }
        try {
            StoredSchema stored = name instanceof UUID guid
                    ? registry.get().byGuid(guid)
                    : registry.get().byId((Integer) name);
            var answer = new Answer(stored == null ? null : stored.type(), null, clockMs.getAsLong() + FAILURE_KEPT_MS);
            if (answers.size() >= ENTRIES_MAX) {
                answers.clear();
            }
            answers.put(name, answer);
            return answer;
        } catch (RegistryUnavailableException | RegistryRefusedException e) {
            return onOutage(name, String.valueOf(e.getMessage()));
        }
    }

    /** Notes that the registry has failed a request for a schema. */
    Answer onOutage(Object name, String reason) {
        var outage = new Answer(null, reason, clockMs.getAsLong() + FAILURE_KEPT_MS);
        answers.remove(name);
        lastOutage = outage;
        return outage;
    }

    private boolean isValid(Answer answer) {
        return clockMs.getAsLong() < answer.untilMs();
    }
}
