package dev.millrace.broker.metadata.image;

import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Builds ACLs for tests. */
public final class TestAcls {

    private TestAcls() {}

    public static AclBinding allow(String user, AclOperation operation, ResourceType type, String name) {
        return of(AclPermissionType.ALLOW, user, operation, type, name);
    }

    public static AclBinding deny(String user, AclOperation operation, ResourceType type, String name) {
        return of(AclPermissionType.DENY, user, operation, type, name);
    }

    /** @param name a prefix if it ends with a hyphen */
    private static AclBinding of(
            AclPermissionType permission, String user, AclOperation operation, ResourceType type, String name) {
        return new AclBinding(
                new ResourcePattern(type, name, name.endsWith("-") ? PatternType.PREFIXED : PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", operation, permission));
    }
}
