package dev.millrace.rows.schema;

import dev.millrace.rows.ValueException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A schema of Protobuf or JSON Schema, with the schemas that it refers to. A payload is the part of a record after the schema's id.
 * Each method may throw {@link InvalidSchemaException}. Any thread.
 */
public interface ParsedSchema {

    String IS_EXACT = "millrace.exact";

    /** The parameter of a value that a later version may repeat. It tells whether empty text differs from an absent value. */
    String HAS_PRESENCE = "millrace.presence";

    /** With a symbol or a boolean after it, it names the parameter with that value's number. */
    String NUMBER_OF = "millrace.number.";

    /** Returns the text that a registry stores. It keeps the order of the declarations, but not their layout or comments. */
    String canonicalText();

    /** Returns a text that is equal for schemas that differ only in spelling and order. */
    String normalText();

    /** Returns the form for clients that ask for {@code format=serialized}. */
    String serializedText();

    /** Refuses the faults that a new schema must not have, such as an unknown import. */
    void validate();

    /**
     * Returns the first reasons why this schema can't read all records of a writer's schema, which is of the same type; none if it can.
     *
     * @param lenient whether writers are assumed to send only the properties that their JSON Schema declares
     */
    List<String> problemsReading(ParsedSchema writer, boolean lenient);

    /** Returns a payload as JSON in UTF-8, with exact numbers, times in ISO 8601, and bytes in Base64. */
    byte[] toJson(byte[] record, int offset) throws ValueException;

    /**
     * Tells which strings in {@link #toJson} are bytes, and which are plain text. It has the form of a schema in Connect's envelope, with a
     * {@code type} for these strings only, and with the member {@value #IS_EXACT} beside it and in each list. Other values than lists and maps
     * have their {@code parameters}.
     */
    Map<String, Object> stringTypes();

    /**
     * Returns the symbols that numbers are read as, by the full name of each field that is written as a plain number. An integer has none.
     *
     * @param isRead selects the fields of a record by their names; all fields within them count
     */
    default Map<String, Map<Integer, String>> symbols(Predicate<String> isRead) {
        return Map.of();
    }

    /** Returns the payload for a JSON document, which must fit the schema. */
    byte[] fromJson(String json) throws ValueException;

    /**
     * Returns this schema with another main message, which it writes and describes. That of a Protobuf file is its first.
     *
     * @param name with or without its package and the messages around it
     * @return empty if the schema has no such message
     */
    default Optional<ParsedSchema> withMessage(String name) {
        return Optional.empty();
    }

    /** Returns the full name of a payload's message; null for the main one. */
    default @Nullable String otherMessage(byte[] record, int offset) throws ValueException {
        return null;
    }
}
