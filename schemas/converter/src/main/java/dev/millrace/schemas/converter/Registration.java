package dev.millrace.schemas.converter;

import dev.millrace.rows.Printable;
import dev.millrace.schemas.client.RegistryRefusedException;
import dev.millrace.schemas.client.TopicCache;
import dev.millrace.schemas.client.TopicSchemas;
import dev.millrace.schemas.client.TopicSchemas.Writing;
import dev.millrace.schemas.converter.write.Conflicts;
import dev.millrace.schemas.converter.write.Widening;
import java.util.function.LongSupplier;
import org.apache.avro.Schema;
import org.apache.avro.SchemaNormalization;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gets the id to write with. A schema that its subject refuses is offered again in a widened form. One thread at a time. */
final class Registration {

    private static final Logger LOG = LoggerFactory.getLogger(Registration.class);

    /** Kafka Connect can skip the records of a refused schema, and each of them would ask the registry. */
    static final long REFUSAL_KEPT_MS = 30_000;

    /** Other tasks may add versions between the look-up of the latest one and the registration. */
    private static final int ATTEMPTS_MAX = 5;

    private static final class Refusal {
        @Nullable
        RegistryRefusedException error;

        long untilMs;
    }

    private final TopicSchemas schemas;
    private final LongSupplier clockMs;
    private final boolean isKeyOfMirror;
    private final TopicCache<Schema, Refusal> refusals = new TopicCache<>((topic, own) -> new Refusal());

    Registration(TopicSchemas schemas, LongSupplier clockMs, boolean isKeyOfMirror) {
        this.isKeyOfMirror = isKeyOfMirror;
        this.schemas = schemas;
        this.clockMs = clockMs;
    }

    Writing of(String topic, Schema own) {
        Refusal refusal = refusals.get(topic, own);
        if (refusal.error != null && clockMs.getAsLong() < refusal.untilMs) {
            throw refusal.error;
        }
        try {
            Writing writing = ifCompatible(topic, own);
            return writing != null ? writing : widened(topic, own);
        } catch (RegistryRefusedException e) {
            LOG.error("No record of this schema is written. {}", e.getMessage());
            refusal.error = e;
            refusal.untilMs = clockMs.getAsLong() + REFUSAL_KEPT_MS;
            throw e;
        }
    }

    private Writing widened(String topic, Schema own) {
        String subject = schemas.subject(topic, own);
        Schema latest = schemas.latestSchema(topic, own);
        for (int attempts = 1; ; attempts++) {
            Widening widening = new Widening(own, latest);
            Writing writing = ifCompatible(topic, widening.schema());
            if (writing != null) {
                for (String field : widening.mixedFields()) {
                    LOG.warn(
                            "Field {} has several types in subject {}, so it is a union there. Millrace's sinks get each"
                                    + " record with its own type; other readers must expect the union",
                            Printable.line(field),
                            subject);
                }
                return writing;
            }
            Schema tried = latest;
            latest = schemas.latestSchema(topic, own);
            if (latest.equals(tried) || attempts == ATTEMPTS_MAX) {
                if (isKeyOfMirror) {
                    // The mirror deletes all former keys. Readers find a schema by its id, in any subject.
                    return schemas.forWriting(
                            topic + "." + Long.toHexString(SchemaNormalization.parsingFingerprint64(own)), own);
                }
                throw new RegistryRefusedException(
                        "Topic " + topic + ": subject " + subject + " refuses the schema, since "
                                + Conflicts.describe(own, widening.schema(), latest)
                                + ": restore the former schema with a transform, write to another topic, or lower the subject's"
                                + " compatibility level");
            }
        }
    }

    private @Nullable Writing ifCompatible(String topic, Schema schema) {
        try {
            return schemas.forWriting(topic, schema);
        } catch (RegistryRefusedException e) {
            if (!e.isIncompatible()) {
                throw e;
            }
            LOG.debug("A schema is incompatible. topic={}", topic, e);
            return null;
        }
    }
}
