package dev.millrace.server.config;

import static org.apache.kafka.common.acl.AclOperation.CREATE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.apache.kafka.common.resource.ResourcePattern.WILDCARD_RESOURCE;

import dev.millrace.connect.worker.WorkerConfig;
import dev.millrace.schemas.registry.store.TopicSchemaLog;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** The least ACLs that the parts of a process need, without those of connectors and jobs. A principal has the form {@code User:NAME}. */
public final class ProcessAcls {

    private ProcessAcls() {}

    /** Returns the rights for a worker's own topics, its group and its writes of configs. */
    public static List<AclBinding> worker(WorkerConfig worker, String principal) {
        List<AclBinding> acls = new ArrayList<>();
        worker.ownTopics().forEach(topic -> acls.addAll(ownTopic(topic, principal)));
        if (worker.hasGroup()) {
            acls.addAll(allow(principal, ResourceType.GROUP, worker.groupId(), READ));
            acls.addAll(allow(principal, ResourceType.TRANSACTIONAL_ID, worker.configTransactionalId(), WRITE));
        }
        return List.copyOf(acls);
    }

    /** Returns the rights of a schema registry that stores its schemas in this topic. */
    public static List<AclBinding> registry(String topic, String principal) {
        List<AclBinding> acls = new ArrayList<>(ownTopic(topic, principal));
        acls.addAll(allow(principal, ResourceType.TRANSACTIONAL_ID, TopicSchemaLog.transactionalId(topic), WRITE));
        return List.copyOf(acls);
    }

    /** Returns the rights for the console's shared figures and for the users' roles. They read no records. */
    public static List<AclBinding> figures(String principal) {
        return Stream.of(
                        allow(principal, ResourceType.CLUSTER, Resource.CLUSTER_NAME, DESCRIBE, DESCRIBE_CONFIGS),
                        allow(principal, ResourceType.TOPIC, WILDCARD_RESOURCE, DESCRIBE, DESCRIBE_CONFIGS),
                        allow(principal, ResourceType.GROUP, WILDCARD_RESOURCE, DESCRIBE))
                .flatMap(List::stream)
                .toList();
    }

    private static List<AclBinding> ownTopic(String topic, String principal) {
        return allow(principal, ResourceType.TOPIC, topic, CREATE, READ, WRITE, DESCRIBE_CONFIGS);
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
