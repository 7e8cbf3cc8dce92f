package dev.millrace.broker.request.rule;

import dev.millrace.broker.request.Rights;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;

/** Maps a resource with configs to the resource whose ACLs protect them. */
public final class ConfigRights {

    private ConfigRights() {}

    /**
     * Returns the error for a missing right, or NONE. The configs of brokers, loggers and client metrics belong to the
     * cluster.
     *
     * @param configType the id of a {@link ConfigResource.Type}
     */
    public static Errors check(Rights rights, AclOperation operation, byte configType, String name) {
        return switch (ConfigResource.Type.forId(configType)) {
            case TOPIC -> check(rights, operation, ResourceType.TOPIC, name);
            case GROUP -> check(rights, operation, ResourceType.GROUP, name);
            case BROKER, BROKER_LOGGER, CLIENT_METRICS ->
                check(rights, operation, ResourceType.CLUSTER, Resource.CLUSTER_NAME);
            case UNKNOWN -> Errors.INVALID_REQUEST;
        };
    }

    private static Errors check(Rights rights, AclOperation operation, ResourceType type, String name) {
        return rights.allows(operation, type, name) ? Errors.NONE : Rights.refusal(type);
    }
}
