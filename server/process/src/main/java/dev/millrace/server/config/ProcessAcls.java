package dev.millrace.server.config;

import static org.apache.kafka.common.acl.AclOperation.CREATE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;

import dev.millrace.schemas.registry.store.TopicSchemaLog;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** The least ACLs that a process's schema registry needs. A principal has the form {@code User:NAME}. */
public final class ProcessAcls {

    private ProcessAcls() {}

    /** Returns the rights of a schema registry that stores its schemas in this topic. */
    public static List<AclBinding> registry(String topic, String principal) {
        List<AclBinding> acls =
                new ArrayList<>(allow(principal, ResourceType.TOPIC, topic, CREATE, READ, WRITE, DESCRIBE_CONFIGS));
        acls.addAll(allow(principal, ResourceType.TRANSACTIONAL_ID, TopicSchemaLog.transactionalId(topic), WRITE));
        return List.copyOf(acls);
    }

    private static List<AclBinding> allow(
            String principal, ResourceType type, String name, AclOperation... operations) {
        return Stream.of(operations)
                .map(operation -> new AclBinding(
                        new ResourcePattern(type, name, PatternType.LITERAL),
                        new AccessControlEntry(principal, "*", operation, AclPermissionType.ALLOW)))
                .toList();
    }
}
