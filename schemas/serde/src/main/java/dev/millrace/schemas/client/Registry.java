package dev.millrace.schemas.client;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The calls that readers and writers make to a schema registry. A look-up returns null for a missing schema. Each call may
 * throw {@link RegistryRefusedException} or {@link RegistryUnavailableException}. Any thread.
 */
public interface Registry {

    /** The number that stands for a subject's latest version. */
    int LATEST = -1;

    /** Adds an Avro schema to a subject, unless the subject has it, and returns its id. */
    int register(String subject, String schema, boolean normalize);

    /** Returns the subject's version that equals an Avro schema. */
    @Nullable
    StoredSchema find(String subject, String schema, boolean normalize);

    /** Returns a version of a subject. A version that is named by its number is found after a soft deletion too. */
    @Nullable
    StoredSchema version(String subject, int version);

    @Nullable
    StoredSchema byId(int id);

    @Nullable
    StoredSchema byGuid(UUID guid);
}
