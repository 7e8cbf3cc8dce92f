package dev.millrace.schemas.registry.command;

import dev.millrace.schemas.registry.model.Definition;

/**
 * A schema that a client sent to be registered, looked up or checked.
 *
 * @param id {@link #ANY_ID}, or the id to import
 * @param version {@link #ANY_VERSION}, or the version that the schema must become; -1 for the latest
 * @param normalize whether the request asks for it; the subject's config can ask too
 */
public record SchemaRequest(String subject, Definition definition, int id, int version, boolean normalize) {

    public static final int ANY_ID = -1;
    public static final int ANY_VERSION = 0;

    SchemaRequest under(String otherSubject) {
        return new SchemaRequest(otherSubject, definition, id, version, normalize);
    }

    boolean hasId() {
        return id >= 0;
    }
}
