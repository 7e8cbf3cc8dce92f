package dev.millrace.pipeline.rights;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Collects the operations that parts need on resources, and notes about rights that can't be known. Not thread-safe. */
public final class Rights {

    /** @param parts those that need it, such as {@code sink report} */
    public record Right(ResourcePattern resource, Set<AclOperation> operations, Set<String> parts) {}

    private final Map<ResourcePattern, Right> rights = new TreeMap<>(Comparator.comparing(ResourcePattern::resourceType)
            .thenComparing(ResourcePattern::name)
            .thenComparing(ResourcePattern::patternType));
    private final Set<String> notes = new LinkedHashSet<>();

    public void add(String part, ResourcePattern resource, AclOperation... operations) {
        Right right = rights.computeIfAbsent(
                resource, same -> new Right(resource, EnumSet.noneOf(AclOperation.class), new LinkedHashSet<>()));
        right.operations().addAll(List.of(operations));
        right.parts().add(part);
    }

    void note(String note) {
        notes.add(note);
    }

    public List<String> notes() {
        return List.copyOf(notes);
    }

    /** Returns the rights without those that a wider one includes. */
    public List<Right> all() {
        List<Right> least = new ArrayList<>();
        for (Right right : rights.values()) {
            Set<AclOperation> own = EnumSet.copyOf(right.operations());
            rights.values().stream()
                    .filter(other -> isWider(other.resource(), right.resource()))
                    .forEach(wider -> own.removeAll(wider.operations()));
            if (!own.isEmpty()) {
                least.add(new Right(right.resource(), own, right.parts()));
            }
        }
        return least;
    }

    private static boolean isWider(ResourcePattern wide, ResourcePattern narrow) {
        return wide.resourceType() == narrow.resourceType()
                && !wide.equals(narrow)
                && (wide.patternType() == PatternType.PREFIXED
                        ? narrow.name().startsWith(wide.name())
                        : wide.name().equals(ResourcePattern.WILDCARD_RESOURCE));
    }

    /** Returns the ACLs that give a user these rights from any host. */
    public List<AclBinding> acls(KafkaPrincipal user) {
        return all().stream()
                .flatMap(right -> right.operations().stream()
                        .map(operation -> new AclBinding(
                                right.resource(),
                                new AccessControlEntry(user.toString(), "*", operation, AclPermissionType.ALLOW))))
                .toList();
    }
}
