package dev.millrace.schemas.registry.rest;

/**
 * Describes a route to the server in front, which decides who may call it.
 *
 * @param path such as {@code /subjects/{subject}}
 */
public record Operation(String method, String path, Effect effect) {

    public enum Effect {
        READS,
        /** Adds a version to the subject in the path, as a serializer does. */
        REGISTERS,
        /** Deletes, or changes a setting. */
        MANAGES
    }
}
