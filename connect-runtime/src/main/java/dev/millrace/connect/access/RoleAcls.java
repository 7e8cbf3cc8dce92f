package dev.millrace.connect.access;

import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * Maps roles to ACLs, so that Kafka's tools manage them. A user who may alter the cluster can grant any right, and is therefore
 * an administrator. The other roles are READ on a group that no consumer uses.
 */
public final class RoleAcls {

    private static final String GROUP_PREFIX = "millrace.role.";

    private RoleAcls() {}

    /** Returns the ACL that gives a principal the role, from any host. */
    public static AclBinding granting(HttpRole role, KafkaPrincipal principal) {
        return new AclBinding(
                resource(role),
                new AccessControlEntry(principal.toString(), "*", operation(role), AclPermissionType.ALLOW));
    }

    /** Returns the role that an ACL grants. Wildcards and prefixes grant none: a consumer often may read all groups. */
    public static Optional<HttpRole> roleOf(AclBinding acl) {
        AclOperation granted = acl.entry().operation();
        return Stream.of(HttpRole.values())
                .filter(role -> acl.entry().permissionType() == AclPermissionType.ALLOW)
                .filter(role -> acl.pattern().equals(resource(role)))
                .filter(role -> granted == operation(role) || granted == AclOperation.ALL)
                .findFirst();
    }

    static ResourcePattern resource(HttpRole role) {
        return role == HttpRole.ADMINISTER
                ? new ResourcePattern(ResourceType.CLUSTER, Resource.CLUSTER_NAME, PatternType.LITERAL)
                : new ResourcePattern(ResourceType.GROUP, GROUP_PREFIX + role, PatternType.LITERAL);
    }

    static AclOperation operation(HttpRole role) {
        return role == HttpRole.ADMINISTER ? AclOperation.ALTER : AclOperation.READ;
    }
}
