package dev.millrace.schemas.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.schemas.client.HttpTransport.Answer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Speaks Confluent's REST protocol. Any thread. */
final class HttpRegistry implements Registry {

    /** The error codes of a missing subject, version and schema. Any other 404 comes from a wrong URL. */
    private static final Set<Integer> NOT_FOUND = Set.of(40401, 40402, 40403);

    private static final int REASON_CHARS_MAX = 600;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpTransport transport;

    HttpRegistry(HttpTransport transport) {
        this.transport = transport;
    }

    @Override
    public int register(String subject, String schema, boolean normalize) {
        return registered(subject, schema, normalize).id();
    }

    @Override
    public StoredSchema registered(String subject, String schema, boolean normalize) {
        return registered(subject, StoredSchema.AVRO, schema, normalize);
    }

    @Override
    public StoredSchema registered(String subject, String type, String schema, boolean normalize) {
        Answer answer = transport.send(path(subject) + "/versions?normalize=" + normalize, body(type, schema));
        JsonNode json = json(answer);
        JsonNode id = json.path("id");
        if (answer.status() != 200 || !id.isInt()) {
            throw refusal(answer, "the schema for subject " + subject);
        }
        return new StoredSchema(id.intValue(), type, schema, List.of(), subject, 0, Rule.listOf(json.path("ruleSet")));
    }

    @Override
    public @Nullable StoredSchema find(String subject, String schema, boolean normalize) {
        return find(subject, StoredSchema.AVRO, schema, normalize);
    }

    @Override
    public @Nullable StoredSchema find(String subject, String type, String schema, boolean normalize) {
        return stored(
                transport.send(path(subject) + "?normalize=" + normalize, body(type, schema)), "subject " + subject);
    }

    @Override
    public @Nullable StoredSchema version(String subject, int version) {
        String which = version == LATEST ? "latest" : version + "?deleted=true";
        return stored(transport.send(path(subject) + "/versions/" + which, null), "subject " + subject);
    }

    @Override
    public @Nullable StoredSchema byId(int id) {
        return withId(id, "");
    }

    @Override
    public @Nullable StoredSchema byId(int id, String subject) {
        return withId(id, "?subject=" + RegistryRequests.encode(subject));
    }

    @Override
    public List<String> contexts() {
        // Other registries lack the route, and a login may lack the right to it.
        Answer answer = transport.send("/contexts", null);
        List<String> contexts = new ArrayList<>();
        if (answer.status() == 200) {
            json(answer).forEach(name -> contexts.add(":" + name.asText() + ":"));
        }
        contexts.remove(":.:");
        return contexts;
    }

    private @Nullable StoredSchema withId(int id, String query) {
        // Damaged bytes may give a negative id, which a registry may take for a wrong request.
        return id < 0 ? null : stored(transport.send("/schemas/ids/" + id + query, null), "schema " + id);
    }

    @Override
    public @Nullable StoredSchema byGuid(UUID guid) {
        // Any bytes that begin with 1 look like a GUID, and older registries lack the route.
        Answer answer = transport.send("/schemas/guids/" + guid, null);
        return answer.status() == 404 ? null : stored(answer, "schema " + guid);
    }

    /** Returns the status of an answer and the registry's message, in one line. */
    static String reason(Answer answer) {
        JsonNode error = json(answer);
        if (!error.has("error_code")) {
            return "HTTP status " + answer.status();
        }
        String message = error.path("message").asText().replaceAll("\\s+", " ");
        return "error " + error.path("error_code").asInt() + ": "
                + (message.length() > REASON_CHARS_MAX ? message.substring(0, REASON_CHARS_MAX) + "..." : message);
    }

    private static @Nullable StoredSchema stored(Answer answer, String wanted) {
        JsonNode json = json(answer);
        if (answer.status() == 404 && NOT_FOUND.contains(json.path("error_code").asInt())) {
            return null;
        }
        if (answer.status() != 200 || !json.path("schema").isTextual()) {
            throw refusal(answer, "the look-up of " + wanted);
        }
        List<StoredSchema.Reference> references = new ArrayList<>();
        for (JsonNode reference : json.path("references")) {
            references.add(new StoredSchema.Reference(
                    reference.path("subject").asText(),
                    reference.path("version").asInt(),
                    reference.path("name").asText()));
        }
        return new StoredSchema(
                json.path("id").asInt(StoredSchema.NO_ID),
                json.path("schemaType").asText(StoredSchema.AVRO),
                json.path("schema").asText(),
                references,
                json.path("subject").textValue(),
                json.path("version").asInt(),
                Rule.listOf(json.path("ruleSet")));
    }

    static RegistryRefusedException refusal(Answer answer, String request) {
        String remedy = switch (answer.status()) {
            case 401 ->
                "set a valid login in basic.auth.user.info with basic.auth.credentials.source=USER_INFO,"
                        + " in sasl.jaas.config with SASL_INHERIT, or in bearer.auth.token";
            case 403 -> "check the rights of the login, and the host name in " + RegistryConfig.URL;
            case 409 ->
                "undo that change (in Avro, give a new field a default), or change the subject's compatibility level";
            case 413, 422 -> "correct the schema, or the subject's mode";
            default -> "check that " + RegistryConfig.URL + " names a schema registry";
        };
        return new RegistryRefusedException(
                "the schema registry at " + answer.from() + " refuses " + request + " (" + reason(answer) + "): "
                        + remedy,
                null,
                answer.status());
    }

    static JsonNode json(Answer answer) {
        try {
            return JSON.readTree(answer.body());
        } catch (IOException e) {
            // Proxies and other servers answer in HTML. The caller reports the status.
            return MissingNode.getInstance();
        }
    }

    private static String path(String subject) {
        return "/subjects/" + RegistryRequests.encode(subject);
    }

    private static byte[] body(String type, String schema) {
        ObjectNode body = JSON.createObjectNode().put("schema", schema);
        // Registries from before the other types refuse the field.
        return (type.equals(StoredSchema.AVRO) ? body : body.put("schemaType", type))
                .toString()
                .getBytes(UTF_8);
    }
}
