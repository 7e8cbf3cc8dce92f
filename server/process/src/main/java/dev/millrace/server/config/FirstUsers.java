package dev.millrace.server.config;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.server.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;

/** The users and ACLs with which a new cluster starts, and their file: see {@value ServerConfig#FIRST_USERS_FILE}. */
public record FirstUsers(List<User> users, List<AclBinding> acls) {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<String> OF_USER = Set.of("name", "mechanism", "iterations", "salt", "saltedPassword");
    private static final Set<String> OF_ACL =
            Set.of("principal", "host", "permission", "operation", "resourceType", "resource", "patternType");

    /** Kafka's limits, for both mechanisms. */
    private static final int ITERATIONS_MIN = 4_096;

    private static final int ITERATIONS_MAX = 16_384;

    /**
     * One SCRAM credential.
     *
     * @param salt in Base64
     * @param saltedPassword in Base64; a secret, since a client can log in with it
     */
    public record User(String name, ScramMechanism mechanism, int iterations, String salt, String saltedPassword) {

        /** Returns the credential for a password, with a random salt. */
        public static User salted(String name, ScramMechanism mechanism, String password) {
            try {
                var formatter = new ScramFormatter(
                        org.apache.kafka.common.security.scram.internals.ScramMechanism.forMechanismName(
                                mechanism.mechanismName()));
                byte[] salt = formatter.secureRandomBytes();
                Base64.Encoder base64 = Base64.getEncoder();
                return new User(
                        name,
                        mechanism,
                        ITERATIONS_MIN,
                        base64.encodeToString(salt),
                        base64.encodeToString(formatter.saltedPassword(password, salt, ITERATIONS_MIN)));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("This JVM lacks " + mechanism.mechanismName(), e);
            }
        }

        @Override
        public String toString() {
            return name + " with " + mechanism.mechanismName();
        }
    }

    public FirstUsers {
        users = List.copyOf(users);
        acls = List.copyOf(acls);
    }

    /** Returns the text of the file. */
    public String toJson() {
        ObjectNode file = JSON.createObjectNode();
        ArrayNode userEntries = file.putArray("users");
        users.forEach(user -> userEntries
                .addObject()
                .put("name", user.name())
                .put("mechanism", user.mechanism().mechanismName())
                .put("iterations", user.iterations())
                .put("salt", user.salt())
                .put("saltedPassword", user.saltedPassword()));
        ArrayNode aclEntries = file.putArray("acls");
        acls.forEach(acl -> aclEntries
                .addObject()
                .put("principal", acl.entry().principal())
                .put("host", acl.entry().host())
                .put("permission", acl.entry().permissionType().name())
                .put("operation", acl.entry().operation().name())
                .put("resourceType", acl.pattern().resourceType().name())
                .put("resource", acl.pattern().name())
                .put("patternType", acl.pattern().patternType().name()));
        return file.toPrettyString() + "\n";
    }

    /**
     * Reads and checks a whole file. Its errors quote no secret.
     *
     * @throws UserError when it can't be read, or the cluster would refuse an entry
     */
    public static FirstUsers read(Path file) {
        String name = ServerConfig.FIRST_USERS_FILE + "=" + file;
        try {
            JsonNode json = JSON.readTree(Files.readAllBytes(file));
            requireFields(json, Set.of("users", "acls"));
            List<User> users = entries(json, "users", FirstUsers::user);
            Set<String> names = new HashSet<>();
            for (User user : users) {
                require(names.add(user.name()), "user " + user.name() + " is there twice: keep one credential");
            }
            return new FirstUsers(users, entries(json, "acls", FirstUsers::acl));
        } catch (NoSuchFileException e) {
            throw new UserError(name + ": no such file; correct or remove the setting", e);
        } catch (JsonProcessingException e) {
            String place =
                    e.getLocation() == null ? "" : " in line " + e.getLocation().getLineNr();
            throw new UserError(name + ": no valid JSON" + place);
        } catch (IOException e) {
            throw new UserError(name + ": can't be read (" + e + ")", e);
        } catch (IllegalArgumentException e) {
            throw new UserError(name + ": " + e.getMessage(), e);
        }
    }

    private static <T> List<T> entries(JsonNode file, String field, Function<JsonNode, T> parser) {
        require(!file.has(field) || file.path(field).isArray(), field + " must be a list");
        List<T> parsed = new ArrayList<>();
        for (JsonNode entry : file.path(field)) {
            try {
                parsed.add(parser.apply(entry));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "entry " + (parsed.size() + 1) + " of " + field + ": " + e.getMessage(), e);
            }
        }
        return parsed;
    }

    private static User user(JsonNode entry) {
        requireFields(entry, OF_USER);
        ScramMechanism mechanism = ScramMechanism.fromMechanismName(text(entry, "mechanism"));
        require(mechanism != ScramMechanism.UNKNOWN, "mechanism must be SCRAM-SHA-256 or SCRAM-SHA-512");
        int iterations = entry.path("iterations").asInt();
        require(
                iterations >= ITERATIONS_MIN && iterations <= ITERATIONS_MAX,
                "iterations must be from " + ITERATIONS_MIN + " to " + ITERATIONS_MAX);
        int hashBytes = mechanism == ScramMechanism.SCRAM_SHA_256 ? 32 : 64;
        require(decodedBytes(entry, "salt") > 0, "salt must be Base64");
        require(
                decodedBytes(entry, "saltedPassword") == hashBytes,
                "saltedPassword must be " + hashBytes + " bytes in Base64");
        return new User(text(entry, "name"), mechanism, iterations, text(entry, "salt"), text(entry, "saltedPassword"));
    }

    /** Returns 0 for other text than Base64. */
    private static int decodedBytes(JsonNode entry, String field) {
        String text = text(entry, field);
        try {
            return Base64.getDecoder().decode(text).length;
        } catch (IllegalArgumentException malformed) {
            return 0;
        }
    }

    private static AclBinding acl(JsonNode entry) {
        requireFields(entry, OF_ACL);
        String principal = text(entry, "principal");
        require(principal.matches("[^:]+:.+"), "principal must have the form User:NAME");
        ResourceType type = constant(ResourceType.values(), "resourceType", text(entry, "resourceType"));
        String resource = text(entry, "resource");
        require(
                type != ResourceType.CLUSTER || resource.equals(Resource.CLUSTER_NAME),
                "the resource of the cluster is " + Resource.CLUSTER_NAME);
        return new AclBinding(
                new ResourcePattern(
                        type,
                        resource,
                        constant(
                                PatternType.values(),
                                "patternType",
                                entry.path("patternType").asText("LITERAL"))),
                new AccessControlEntry(
                        principal,
                        entry.has("host") ? text(entry, "host") : "*",
                        constant(AclOperation.values(), "operation", text(entry, "operation")),
                        constant(
                                AclPermissionType.values(),
                                "permission",
                                entry.path("permission").asText("ALLOW"))));
    }

    /** Leaves out the constants that only filters may have. */
    private static <E extends Enum<E>> E constant(E[] all, String field, String text) {
        List<E> allowed = Stream.of(all)
                .filter(constant -> !constant.name().matches("UNKNOWN|ANY|MATCH"))
                .toList();
        return allowed.stream()
                .filter(constant -> constant.name().equals(text.toUpperCase(Locale.ROOT)))
                .findAny()
                .orElseThrow(
                        () -> new IllegalArgumentException(field + " is " + text + ": expected one of " + allowed));
    }

    private static String text(JsonNode entry, String field) {
        String text = entry.path(field).textValue();
        if (text == null || text.isEmpty()) {
            throw new IllegalArgumentException(field + " is missing, or no text");
        }
        return text;
    }

    private static void requireFields(JsonNode entry, Set<String> known) {
        String expected =
                "expected " + String.join(", ", known.stream().sorted().toList());
        require(entry.isObject(), expected + " in an object");
        entry.fieldNames()
                .forEachRemaining(field -> require(known.contains(field), field + " is unknown: " + expected));
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
