package dev.millrace.schemas.registry.rest;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.schemas.registry.command.SchemaRequest;
import dev.millrace.schemas.registry.error.ErrorCode;
import dev.millrace.schemas.registry.error.RegistryException;
import dev.millrace.schemas.registry.model.Definition;
import dev.millrace.schemas.registry.model.Json;
import dev.millrace.schemas.registry.model.Metadata;
import dev.millrace.schemas.registry.model.Subjects;
import dev.millrace.schemas.registry.model.VersionKey;
import dev.millrace.schemas.registry.model.Visibility;
import java.io.IOException;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/**
 * Turns the parts of a request into the registry's values, or refuses them.
 *
 * @param variables the decoded segments of the path that the route leaves open
 */
record Request(List<String> variables, Map<String, Deque<String>> query, byte[] body) {

    private static final List<String> TAG_FIELDS =
            List.of("schemaTagsToAdd", "schemaTagsToRemove", "propagateSchemaTags");

    /** Returns the subject of the path; empty if the path has none. */
    String subject() {
        return variables.isEmpty() ? Subjects.DEFAULT_CONTEXT : Subjects.normalize(variables.get(0));
    }

    VersionKey version() {
        String text = variables.get(1).strip();
        if (text.equalsIgnoreCase("latest") || text.equals("-1")) {
            return new VersionKey(subject(), VersionKey.LATEST);
        }
        int version = naturalNumber(text);
        if (version < 1) {
            throw invalidVersion(text);
        }
        return new VersionKey(subject(), version);
    }

    private static RegistryException invalidVersion(String text) {
        return new RegistryException(
                ErrorCode.INVALID_VERSION,
                "The version '" + text + "' is not valid: use a number from 1 to " + Integer.MAX_VALUE + ", or latest");
    }

    /** Returns the number, or a negative one if the text is no number of 31 bits. */
    static int naturalNumber(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException notNumber) {
            return -1;
        }
    }

    List<String> parameters(String name) {
        Deque<String> values = query.get(name);
        return values == null ? List.of() : List.copyOf(values);
    }

    String parameter(String name, String absent) {
        List<String> values = parameters(name);
        return values.isEmpty() ? absent : values.get(0);
    }

    /** Ignores the case, since Python's client sends {@code True}. */
    boolean flag(String name) {
        return Boolean.parseBoolean(parameter(name, "false"));
    }

    Visibility visibility() {
        return Visibility.withDeleted(flag("deleted"));
    }

    /** Returns the visibility for the lists that also know {@code deletedOnly}. */
    Visibility listVisibility() {
        return flag("deletedOnly") ? Visibility.DELETED : visibility();
    }

    /** Applies {@code offset} and {@code limit}. A limit below 1 is none. */
    <T> List<T> page(List<T> all) {
        int from = Math.min(Math.max(number("offset"), 0), all.size());
        int limit = number("limit");
        return all.subList(from, limit > 0 && limit < all.size() - from ? from + limit : all.size());
    }

    private int number(String name) {
        String text = parameter(name, "");
        try {
            return text.isEmpty() ? 0 : Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new RegistryException(ErrorCode.BAD_REQUEST, name + " is '" + text + "': use a whole number", e);
        }
    }

    ObjectNode json() {
        JsonNode json;
        try {
            json = Json.read(body);
        } catch (IOException e) {
            String why = e instanceof JsonProcessingException syntax ? syntax.getOriginalMessage() : e.getMessage();
            throw new RegistryException(ErrorCode.BAD_REQUEST, "The body is not valid JSON: " + why, e);
        }
        if (json instanceof ObjectNode object) {
            return object;
        }
        throw json.isMissingNode() || json.isNull()
                ? new RegistryException(ErrorCode.EMPTY_BODY, "The body is empty: send a JSON object")
                : new RegistryException(ErrorCode.BAD_REQUEST, "The body must be a JSON object");
    }

    SchemaRequest schema() {
        ObjectNode json = json();
        for (String field : TAG_FIELDS) {
            if (!Json.isBlank(json.path(field))) {
                throw new RegistryException(
                        ErrorCode.INVALID_SCHEMA, "'" + field + "' is not supported: write the tags into the schema");
            }
        }
        // Clients send empty objects for "none", and these must not make a schema differ from itself.
        if (Json.isBlank(json.path("ruleSet"))) {
            json.remove("ruleSet");
        }
        Definition definition = Definition.read(json);
        if (Metadata.EMPTY.equals(definition.metadata())) {
            definition = definition.withContract(null, definition.ruleSet());
        }
        int version = Json.integer(json, "version", SchemaRequest.ANY_VERSION);
        if (version < VersionKey.LATEST) {
            throw invalidVersion(String.valueOf(version));
        }
        int id = Json.integer(json, "id", SchemaRequest.ANY_ID);
        return new SchemaRequest(subject(), definition, id, version, flag("normalize"));
    }
}
