package dev.millrace.schemas.registry.entry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.schemas.registry.error.RegistryException;
import dev.millrace.schemas.registry.log.Entry;
import dev.millrace.schemas.registry.model.Config;
import dev.millrace.schemas.registry.model.Definition;
import dev.millrace.schemas.registry.model.Guids;
import dev.millrace.schemas.registry.model.Json;
import dev.millrace.schemas.registry.model.Mode;
import dev.millrace.schemas.registry.model.SchemaVersion;
import dev.millrace.schemas.registry.model.Subjects;
import dev.millrace.schemas.registry.model.VersionKey;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the entries of any version of Confluent's registry and of Karapace. Parses no schema, and never throws. */
public final class EntryReader {

    private static final Logger LOG = LoggerFactory.getLogger(EntryReader.class);

    private static final List<String> VERSION_FIELDS =
            List.of("subject", "version", "id", "schemaType", "references", "metadata", "ruleSet", "schema", "deleted");

    private EntryReader() {}

    public static Event read(Entry entry) {
        Key key;
        try {
            key = key(object(entry.key()));
        } catch (RegistryException | IllegalArgumentException e) {
            LOG.warn("Skipped an entry with an unreadable key: error={}", e.getMessage());
            return new Event.Ignored();
        }
        byte[] bytes = entry.value();
        if (bytes == null || bytes.length == 0) { // Karapace writes an empty value for a tombstone.
            return new Event.Removed(key);
        }
        ObjectNode value = Json.object();
        try {
            value = object(bytes);
            return event(key, value);
        } catch (RegistryException | IllegalArgumentException e) {
            LOG.warn(
                    "Skipped an unreadable entry: keytype={} subject={} version={} error={}",
                    key.type(),
                    key.subject(),
                    key.version(),
                    e.getMessage());
            return new Event.IdsUsed(value.path("id").asInt()); // Records may carry the id of the skipped schema.
        }
    }

    private static ObjectNode object(byte[] bytes) {
        try {
            if (Json.read(bytes) instanceof ObjectNode object) {
                return object;
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("It is not JSON", e);
        }
        throw new IllegalArgumentException("It is not a JSON object");
    }

    private static Key key(ObjectNode json) {
        Key.Type type = Key.Type.valueOf(json.path("keytype").asText());
        String subject = Subjects.normalize(Objects.requireNonNullElse(Json.text(json, "subject"), ""));
        if (type != Key.Type.SCHEMA) {
            return Key.of(type, subject);
        }
        int magic = Json.integer(json, "magic", 0);
        if (magic != 0 && magic != 1) {
            throw new IllegalArgumentException("The magic number " + magic + " is unknown");
        }
        return new Key(type, subject, atLeast(1, json, "version"));
    }

    private static Event event(Key key, ObjectNode value) {
        String subject = key.subject();
        return switch (key.type()) {
            case SCHEMA -> new Event.VersionStored(version(new VersionKey(subject, key.version()), value));
            case CONFIG -> new Event.ConfigStored(subject, Config.read(value));
            case MODE -> new Event.ModeStored(subject, Mode.named(Json.text(value, "mode")));
            case DELETE_SUBJECT -> new Event.SubjectDeleted(new VersionKey(subject, atLeast(0, value, "version")));
            case CLEAR_SUBJECT -> new Event.SubjectCleared(subject);
            case NOOP -> key.equals(Key.MAX_ID) ? new Event.IdsUsed(atLeast(0, value, "id")) : new Event.Ignored();
            case CONTEXT, ASSOC -> new Event.Ignored();
        };
    }

    private static SchemaVersion version(VersionKey key, ObjectNode value) {
        Definition definition = Definition.read(value);
        return new SchemaVersion(
                key,
                atLeast(0, value, "id"),
                guid(value, definition),
                definition,
                Json.flag(value, "deleted", false),
                value.deepCopy().remove(VERSION_FIELDS));
    }

    /** Confluent's registry stores the hash if it has encrypted a part of the metadata. */
    private static UUID guid(ObjectNode value, Definition definition) {
        byte[] stored = Base64.getDecoder().decode(Objects.requireNonNullElse(Json.text(value, "md5"), ""));
        return stored.length == Guids.BYTES ? Guids.of(stored) : Guids.of(definition);
    }

    private static int atLeast(int min, ObjectNode json, String field) {
        int number = Json.integer(json, field, -1);
        if (number < min) {
            throw new IllegalArgumentException("The field '" + field + "' is missing or below " + min);
        }
        return number;
    }
}
