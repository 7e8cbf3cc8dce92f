package dev.millrace.broker.metadata.image;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.pcollections.TreePSet;

/**
 * Changes and searches the ACLs of an image. Their set is persistent, so a change takes logarithmic time and shares the
 * rest with the image before it. Stateless.
 */
public final class Acls {

    private static final Comparator<AclBinding> BY_NAME_FIRST = Comparator.<AclBinding, String>comparing(
                    acl -> acl.pattern().name())
            .thenComparing(acl -> acl.entry().principal())
            .thenComparing(acl -> acl.entry().host())
            .thenComparing(acl -> acl.pattern().resourceType())
            .thenComparing(acl -> acl.pattern().patternType())
            .thenComparing(acl -> acl.entry().operation())
            .thenComparing(acl -> acl.entry().permissionType());

    private Acls() {}

    static Set<AclBinding> with(Set<AclBinding> acls, AclBinding added) {
        return sorted(acls).plus(added);
    }

    static Set<AclBinding> without(Set<AclBinding> acls, AclBinding removed) {
        return sorted(acls).minus(removed);
    }

    /** Returns the ACLs that match. Reads only those of one resource name and principal, as far as the filter gives them. */
    @SuppressWarnings("MixedMutabilityReturnType")
    public static List<AclBinding> matching(Set<AclBinding> acls, AclBindingFilter filter) {
        String name = filter.patternFilter().name();
        if (name == null || filter.patternFilter().patternType() == PatternType.MATCH) {
            return acls.stream().filter(filter::matches).toList();
        }
        String principal = filter.entryFilter().principal();
        List<AclBinding> found = new ArrayList<>();
        for (AclBinding acl : sorted(acls).tailSet(first(name, principal == null ? "" : principal), true)) {
            if (!acl.pattern().name().equals(name)
                    || (principal != null && !acl.entry().principal().equals(principal))) {
                break;
            }
            if (filter.matches(acl)) {
                found.add(acl);
            }
        }
        return found;
    }

    /** Returns a binding that sorts before all valid ones with the name and principal. */
    private static AclBinding first(String name, String principal) {
        return new AclBinding(
                new ResourcePattern(ResourceType.UNKNOWN, name, PatternType.UNKNOWN),
                new AccessControlEntry(principal, "", AclOperation.UNKNOWN, AclPermissionType.UNKNOWN));
    }

    private static TreePSet<AclBinding> sorted(Set<AclBinding> acls) {
        return acls instanceof TreePSet<AclBinding> sorted ? sorted : TreePSet.from(BY_NAME_FIRST, acls);
    }
}
