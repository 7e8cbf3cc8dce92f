package dev.millrace.broker.reference;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * A user of the authorization script, and its ACLs. Users with partial rights have them on the topics, groups and
 * transactional ids whose names start with {@code open}.
 *
 * @param baseline the user with the same rights except for one operation; null for the users that stand for themselves
 */
record User(String name, @Nullable User baseline, List<Acl> acls) {

    static final String SUPER_USER = "admin";
    static final User NOBODY = new User("nobody", null, List.of());

    /** Has the rights of an application. A DENY hides one topic under its prefix. */
    static final User PARTIAL = new User(
            "partial",
            null,
            List.of(
                    Acl.open(ResourceType.TOPIC, AclOperation.ALL),
                    Acl.open(ResourceType.GROUP, AclOperation.ALL),
                    Acl.open(ResourceType.TRANSACTIONAL_ID, AclOperation.ALL),
                    new Acl(
                            ResourceType.TOPIC,
                            "open-denied",
                            PatternType.LITERAL,
                            AclOperation.ALL,
                            AclPermissionType.DENY)));

    static final User EVERYTHING = new User(
            "everything",
            null,
            List.of(
                    Acl.literal(ResourceType.TOPIC, "*", AclOperation.ALL),
                    Acl.literal(ResourceType.GROUP, "*", AclOperation.ALL),
                    Acl.literal(ResourceType.TRANSACTIONAL_ID, "*", AclOperation.ALL),
                    Acl.literal(ResourceType.USER, "*", AclOperation.ALL),
                    Acl.literal(ResourceType.CLUSTER, Resource.CLUSTER_NAME, AclOperation.ALL)));

    /** The users with a single operation show which one each request needs. */
    static final List<User> ALL = all();

    record Acl(
            ResourceType type, String name, PatternType pattern, AclOperation operation, AclPermissionType permission) {

        static Acl open(ResourceType type, AclOperation operation) {
            return new Acl(type, "open", PatternType.PREFIXED, operation, AclPermissionType.ALLOW);
        }

        static Acl literal(ResourceType type, String name, AclOperation operation) {
            return new Acl(type, name, PatternType.LITERAL, operation, AclPermissionType.ALLOW);
        }

        /** Returns an entry of CreateAcls. */
        String creation(String user) {
            return "{resourceType:%d,resourceName:'%s',resourcePatternType:%d,principal:'User:%s',host:'*',operation:%d,permissionType:%d}"
                    .formatted(type.code(), name, pattern.code(), user, operation.code(), permission.code());
        }
    }

    private static List<User> all() {
        // Some requests reach the check of their topics only with rights on their group and transactional id.
        User member = new User(
                "member",
                NOBODY,
                List.of(
                        Acl.open(ResourceType.GROUP, AclOperation.ALL),
                        Acl.open(ResourceType.TRANSACTIONAL_ID, AclOperation.ALL)));
        List<User> users = new ArrayList<>(List.of(NOBODY, PARTIAL, EVERYTHING, member));
        for (AclOperation operation : EnumSet.range(AclOperation.READ, AclOperation.IDEMPOTENT_WRITE)) {
            String name = operation.name().toLowerCase(Locale.ROOT);
            Acl topics = Acl.open(ResourceType.TOPIC, operation);
            Acl groups = Acl.open(ResourceType.GROUP, operation);
            Acl ids = Acl.open(ResourceType.TRANSACTIONAL_ID, operation);
            users.add(new User(name, NOBODY, List.of(topics, groups, ids)));
            users.add(new User(
                    "topic_" + name,
                    member,
                    Stream.concat(member.acls.stream(), Stream.of(topics)).toList()));
            users.add(new User(
                    "cluster_" + name,
                    NOBODY,
                    List.of(Acl.literal(ResourceType.CLUSTER, Resource.CLUSTER_NAME, operation))));
        }
        return List.copyOf(users);
    }

    /** Returns whether the user sends every version of each request, or only the latest. */
    boolean allVersions() {
        return baseline == null;
    }

    static String passwordOf(String name) {
        return name + "-password";
    }
}
