package dev.millrace.schemas.registry.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.UUID;

/**
 * A version of a subject.
 *
 * @param deleted whether it is soft-deleted; its id is still served
 * @param otherFields the fields of its entry that this registry does not know, kept for the registry that wrote them
 */
public record SchemaVersion(
        VersionKey key, int id, UUID guid, Definition definition, boolean deleted, ObjectNode otherFields) {

    public static SchemaVersion of(VersionKey key, int id, Definition definition) {
        return new SchemaVersion(key, id, Guids.of(definition), definition, false, Json.object());
    }

    public String subject() {
        return key.subject();
    }

    public int version() {
        return key.version();
    }

    public SchemaVersion softDeleted() {
        return new SchemaVersion(key, id, guid, definition, true, otherFields);
    }
}
