package dev.millrace.schemas.registry.entry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.schemas.registry.log.Entry;
import dev.millrace.schemas.registry.model.Config;
import dev.millrace.schemas.registry.model.Json;
import dev.millrace.schemas.registry.model.Mode;
import dev.millrace.schemas.registry.model.SchemaVersion;
import dev.millrace.schemas.registry.model.VersionKey;

/** Writes entries as Confluent's registry does. */
public final class EntryWriter {

    private EntryWriter() {}

    public static Entry version(SchemaVersion version) {
        ObjectNode value =
                valueOf(version.subject()).put("version", version.version()).put("id", version.id());
        version.definition().writeTo(value).put("deleted", version.deleted()).setAll(version.otherFields());
        if (version.definition().isAvro()) {
            value.remove("schemaType"); // The default. Registries from before other types refuse the field.
        }
        return entry(Key.of(version.key()), value);
    }

    public static Entry config(String subject, Config config) {
        return entry(Key.of(Key.Type.CONFIG, subject), valueOf(subject).setAll(config.settings()));
    }

    public static Entry mode(String subject, Mode mode) {
        return entry(Key.of(Key.Type.MODE, subject), valueOf(subject).put("mode", mode.name()));
    }

    public static Entry subjectDeleted(VersionKey upTo) {
        return entry(
                Key.of(Key.Type.DELETE_SUBJECT, upTo.subject()),
                valueOf(upTo.subject()).put("version", upTo.version()));
    }

    public static Entry idsUsed(int maxId) {
        return entry(Key.MAX_ID, Json.object().put("id", maxId));
    }

    private static ObjectNode valueOf(String subject) {
        return subject.isEmpty() ? Json.object() : Json.object().put("subject", subject);
    }

    private static Entry entry(Key key, ObjectNode value) {
        return new Entry(key.bytes(), Json.bytes(value));
    }
}
