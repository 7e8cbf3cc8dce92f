package dev.millrace.schemas.registry.entry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.schemas.registry.model.Json;
import dev.millrace.schemas.registry.model.VersionKey;

/**
 * The key of an entry.
 *
 * @param subject empty for the registry's own config and mode
 * @param version 0 unless the type is SCHEMA
 */
public record Key(Type type, String subject, int version) {

    public enum Type {
        SCHEMA,
        CONFIG,
        MODE,
        DELETE_SUBJECT,
        CLEAR_SUBJECT,
        NOOP,
        CONTEXT,
        ASSOC
    }

    /**
     * Keeps the highest id when compaction has removed its schema. Confluent's registry and Karapace skip every NOOP, and the subject
     * keeps their own NOOPs from replacing this one.
     */
    static final Key MAX_ID = of(Type.NOOP, "millrace.max.id");

    public static Key of(Type type, String subject) {
        return new Key(type, subject, 0);
    }

    public static Key of(VersionKey version) {
        return new Key(Type.SCHEMA, version.subject(), version.version());
    }

    /** Returns the bytes that Confluent's registry writes. Compaction compares bytes, so the order of the fields matters. */
    public byte[] bytes() {
        ObjectNode json = Json.object().put("keytype", type.name());
        if (!subject.isEmpty()) {
            json.put("subject", subject);
        }
        if (type == Type.SCHEMA) {
            json.put("version", version);
        }
        return Json.bytes(json.put("magic", type == Type.SCHEMA ? 1 : 0));
    }
}
