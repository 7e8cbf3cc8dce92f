package dev.millrace.operations.schemas;

import static dev.millrace.schemas.client.RegistryRequests.encode;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.schemas.client.Registry;
import dev.millrace.schemas.client.RegistryConfig;
import dev.millrace.schemas.client.RegistryRefusedException;
import dev.millrace.schemas.client.RegistryRequests;
import dev.millrace.schemas.client.RegistryRequests.Reply;
import dev.millrace.schemas.client.StoredSchema;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes the subjects of any registry with Confluent's protocol. A refused request is a {@link RequestRefusedException}. Any thread.
 */
public final class Subjects {

    public static final List<String> LEVELS = List.of(
            "BACKWARD", "BACKWARD_TRANSITIVE", "FORWARD", "FORWARD_TRANSITIVE", "FULL", "FULL_TRANSITIVE", "NONE");

    private static final Set<Integer> SOFT_DELETE_FIRST = Set.of(40405, 40407);
    private static final Set<Integer> SOFT_DELETED = Set.of(40404, 40406);
    private static final Map<String, Object> IMPATIENT =
            Map.of("http.connect.timeout.ms", 2_000, "http.read.timeout.ms", 15_000, "max.retries", 0);

    /** @param own whether the subject has this level itself, and not from the registry */
    public record Compatibility(String level, boolean own) {}

    /** A schema to register. */
    public record Candidate(String type, String schema, List<SchemaVersion.Reference> references) {

        /** A request may leave parts out. */
        public Candidate {
            type = Objects.requireNonNullElse(type, StoredSchema.AVRO);
            schema = Objects.requireNonNullElse(schema, "");
            references = references == null ? List.of() : List.copyOf(references);
        }
    }

    /** @param created false if the subject had the schema already */
    public record Registered(String subject, int version, int id, boolean created) {}

    private final RegistryRequests requests;

    /** Takes the result of {@link #clientSettings}. Makes no request. */
    public Subjects(Map<String, ?> settings) {
        requests = new RegistryRequests(new RegistryConfig(settings));
    }

    /**
     * Returns the settings for a registry's client that does not keep a user waiting.
     *
     * @param further any settings; their login and TLS settings are taken, unless they name another registry
     */
    public static Map<String, Object> clientSettings(String url, Map<String, ?> further) {
        Map<String, Object> settings = new HashMap<>(IMPATIENT);
        Object theirs = further.get(RegistryConfig.URL);
        if (theirs == null || theirs.equals(url)) {
            settings.putAll(RegistryConfig.accessSettings(further));
        }
        settings.put(RegistryConfig.URL, url);
        return settings;
    }

    /** Returns the sorted names that contain a text, in any case. */
    public List<String> names(String containing) {
        String wanted = containing.toLowerCase(Locale.ROOT);
        return call("GET", "/subjects", null)
                .valueStream()
                .map(JsonNode::asText)
                .filter(name -> name.toLowerCase(Locale.ROOT).contains(wanted))
                .sorted()
                .toList();
    }

    public List<Integer> versions(String subject) {
        return numbers(get(subject, path(subject) + "/versions"));
    }

    /** Returns a subject's latest version; empty if there is no such subject. */
    public Optional<SchemaVersion> latest(String subject) {
        Reply reply = send("GET", path(subject) + "/versions/latest", null);
        return reply.status() == 404 ? Optional.empty() : Optional.of(version(body(reply)));
    }

    /** @param version a number, or {@link Registry#LATEST} */
    public SchemaVersion version(String subject, int version) {
        String which = version == Registry.LATEST ? "latest" : String.valueOf(version);
        return version(get(subject, path(subject) + "/versions/" + which));
    }

    /** @param subject null for the level of the registry */
    public Compatibility compatibility(@Nullable String subject) {
        Reply own = subject == null ? null : send("GET", configPath(subject), null);
        boolean hasOwn = own != null && own.body().hasNonNull("compatibilityLevel");
        JsonNode config = own != null && hasOwn ? own.body() : call("GET", "/config", null);
        return new Compatibility(config.path("compatibilityLevel").asText(LEVELS.get(0)), hasOwn);
    }

    /** @param subject null for the level of the registry */
    public void setCompatibility(@Nullable String subject, String level) {
        String known = level.toUpperCase(Locale.ROOT).replace('-', '_');
        if (!LEVELS.contains(known)) {
            throw new RequestRefusedException(
                    422, "there is no level " + level + ": expected " + String.join(", ", LEVELS));
        }
        call("PUT", configPath(subject), JsonNodeFactory.instance.objectNode().put("compatibility", known));
    }

    /** Deletes the subject's config, so that the registry's level holds for it. */
    public void resetCompatibility(String subject) {
        if (compatibility(subject).own()) {
            call("DELETE", configPath(subject), null);
        }
    }

    /** Returns the reasons why the subject's level refuses a schema; none if it accepts it. */
    public List<String> conflicts(String subject, Candidate candidate) {
        JsonNode answer = call("POST", "/compatibility" + path(subject) + "/versions?verbose=true", json(candidate));
        if (answer.path("is_compatible").asBoolean()) {
            return List.of();
        }
        List<String> reasons =
                answer.path("messages").valueStream().map(JsonNode::asText).toList();
        return reasons.isEmpty() ? List.of("the registry names no reason") : reasons;
    }

    public Registered register(String subject, Candidate candidate) {
        boolean created = send("POST", path(subject), json(candidate)).status() != 200;
        int id = call("POST", path(subject) + "/versions", json(candidate))
                .path("id")
                .asInt();
        return new Registered(
                subject,
                call("POST", path(subject), json(candidate)).path("version").asInt(),
                id,
                created);
    }

    /**
     * Deletes a version, or with null the subject, and returns the deleted versions.
     *
     * @param permanent removes what is deleted already; records with these schemas become unreadable
     */
    public List<Integer> delete(String subject, @Nullable Integer version, boolean permanent) {
        String path = path(subject) + (version == null ? "" : "/versions/" + version);
        Reply reply = send("DELETE", path + "?permanent=" + permanent, null);
        int error = reply.body().path("error_code").asInt();
        String name = (version == null ? "" : "version " + version + " of ") + "subject " + subject;
        if (SOFT_DELETE_FIRST.contains(error)) {
            throw RequestRefusedException.conflict(name + " is not deleted yet: delete it first without --permanent");
        }
        if (SOFT_DELETED.contains(error)) {
            throw RequestRefusedException.conflict(
                    name + " is deleted already: millrace schemas delete --permanent removes it for good");
        }
        return numbers(body(subject, reply));
    }

    private JsonNode get(String subject, String path) {
        return body(subject, send("GET", path, null));
    }

    private JsonNode body(String subject, Reply reply) {
        return switch (reply.body().path("error_code").asInt()) {
            case 40401 ->
                throw new RequestRefusedException(404, "subject " + subject + " does not exist: check its name");
            case 40402 ->
                throw new RequestRefusedException(
                        404, "subject " + subject + " has no such version: it has " + versions(subject));
            default -> body(reply);
        };
    }

    private Reply send(String method, String path, @Nullable JsonNode body) {
        try {
            return requests.send(method, path, body);
        } catch (RegistryRefusedException e) {
            var refused = new RequestRefusedException(502, e.getMessage());
            refused.initCause(e);
            throw refused;
        }
    }

    private JsonNode call(String method, String path, @Nullable JsonNode body) {
        return body(send(method, path, body));
    }

    private static JsonNode body(Reply reply) {
        if (reply.status() != 200) {
            throw new RequestRefusedException(
                    reply.status(), reply.body().path("message").asText());
        }
        return reply.body();
    }

    private static String path(String subject) {
        return "/subjects/" + segment(subject);
    }

    private static String configPath(@Nullable String subject) {
        return subject == null ? "/config" : "/config/" + segment(subject);
    }

    /** An empty name would address the whole registry. */
    private static String segment(String subject) {
        if (subject.isEmpty()) {
            throw new RequestRefusedException(422, "the subject has no name: give one, such as orders-value");
        }
        return encode(subject);
    }

    private static List<Integer> numbers(JsonNode answer) {
        return answer.isArray()
                ? answer.valueStream().map(JsonNode::asInt).sorted().toList()
                : List.of(answer.asInt());
    }

    private static ObjectNode json(Candidate candidate) {
        SchemaText.requireSyntax(candidate.type(), candidate.schema());
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("schema", candidate.schema());
        if (!candidate.type().equals(StoredSchema.AVRO)) {
            json.put("schemaType", candidate.type());
        }
        candidate
                .references()
                .forEach(reference -> json.withArray("references")
                        .addObject()
                        .put("name", reference.name())
                        .put("subject", reference.subject())
                        .put("version", reference.version()));
        return json;
    }

    private static SchemaVersion version(JsonNode json) {
        String type = json.path("schemaType").asText(StoredSchema.AVRO);
        String text = json.path("schema").asText();
        JsonNode schema = SchemaText.parse(text);
        return new SchemaVersion(
                json.path("subject").asText(),
                json.path("version").asInt(),
                json.path("id").asInt(),
                type,
                schema.isMissingNode() ? text : SchemaText.indented(schema),
                json.path("references")
                        .valueStream()
                        .map(to -> new SchemaVersion.Reference(
                                to.path("name").asText(),
                                to.path("subject").asText(),
                                to.path("version").asInt()))
                        .toList(),
                type.equals(StoredSchema.AVRO) ? SchemaFields.of(schema) : List.of());
    }
}
