package dev.millrace.connect.access;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * Evaluates the ACLs of one principal at one host as Kafka's authorizer does. Only an ACL allows: super users and {@code
 * allow.everyone.if.no.acl.found} are unknown here. Immutable.
 */
public final class PrincipalAcls {

    /** The principal of an ACL for all users. */
    public static final String ALL_USERS = "User:*";

    private static final Set<AclOperation> IMPLY_DESCRIBE =
            Set.of(AclOperation.READ, AclOperation.WRITE, AclOperation.DELETE, AclOperation.ALTER);

    private final List<AclBinding> acls;

    /**
     * Keeps the ACLs that apply.
     *
     * @param host the client's IP address
     */
    public PrincipalAcls(KafkaPrincipal principal, String host, Collection<AclBinding> acls) {
        List<String> principals = List.of(principal.toString(), ALL_USERS);
        List<String> hosts = List.of(host, "*");
        this.acls = acls.stream()
                .filter(acl -> principals.contains(acl.entry().principal())
                        && hosts.contains(acl.entry().host()))
                .toList();
    }

    /** Returns the highest role that is granted and not denied. */
    public Optional<HttpRole> role() {
        return acls.stream()
                .flatMap(acl -> RoleAcls.roleOf(acl).stream())
                .filter(role -> {
                    ResourcePattern resource = RoleAcls.resource(role);
                    return allows(RoleAcls.operation(role), resource.resourceType(), resource.name());
                })
                .max(Comparator.naturalOrder());
    }

    public boolean allows(AclOperation operation, ResourceType type, String name) {
        boolean allowed = false;
        for (AclBinding acl : acls) {
            if (covers(acl.pattern(), type, name)) {
                AclOperation named = acl.entry().operation();
                boolean isNamed = named == operation || named == AclOperation.ALL;
                if (acl.entry().permissionType() == AclPermissionType.ALLOW) {
                    allowed |= isNamed || implies(named, operation);
                } else if (isNamed) {
                    return false;
                }
            }
        }
        return allowed;
    }

    private static boolean covers(ResourcePattern pattern, ResourceType type, String name) {
        if (pattern.resourceType() != type) {
            return false;
        }
        return pattern.patternType() == PatternType.PREFIXED
                ? name.startsWith(pattern.name())
                : pattern.name().equals(name) || pattern.name().equals(ResourcePattern.WILDCARD_RESOURCE);
    }

    private static boolean implies(AclOperation allowed, AclOperation wanted) {
        return (wanted == AclOperation.DESCRIBE && IMPLY_DESCRIBE.contains(allowed))
                || (wanted == AclOperation.DESCRIBE_CONFIGS && allowed == AclOperation.ALTER_CONFIGS);
    }
}
