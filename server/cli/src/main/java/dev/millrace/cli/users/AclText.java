package dev.millrace.cli.users;

import static dev.millrace.connect.access.Right.word;

import dev.millrace.cli.TextTable;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Formats ACLs as a table and as JSON. */
public final class AclText {

    private static final Comparator<AclBinding> ORDER = Comparator.comparing(
                    (AclBinding acl) -> acl.entry().principal())
            .thenComparing(acl -> acl.pattern().resourceType())
            .thenComparing(acl -> acl.pattern().name())
            .thenComparing(acl -> acl.pattern().patternType())
            .thenComparing(acl -> acl.entry().permissionType())
            .thenComparing(acl -> acl.entry().host())
            .thenComparing(acl -> acl.entry().operation());

    /** An ACL in JSON, with the names of Kafka's protocol. */
    public record Entry(
            String principal,
            String host,
            String permission,
            String operation,
            String resourceType,
            String name,
            String patternType) {}

    /** The ACLs in one row of the table differ in their operations only. */
    private record Row(String user, String permission, String resource, String host) {}

    private AclText() {}

    public static List<Entry> json(Collection<AclBinding> acls) {
        return acls.stream()
                .sorted(ORDER)
                .map(acl -> new Entry(
                        acl.entry().principal(),
                        acl.entry().host(),
                        acl.entry().permissionType().name(),
                        acl.entry().operation().name(),
                        acl.pattern().resourceType().name(),
                        acl.pattern().name(),
                        acl.pattern().patternType().name()))
                .toList();
    }

    public static List<String> table(Collection<AclBinding> acls) {
        Map<Row, String> rows = acls.stream()
                .sorted(ORDER)
                .collect(Collectors.groupingBy(
                        acl -> new Row(
                                Principals.name(acl.entry().principal()),
                                word(acl.entry().permissionType()),
                                resource(acl.pattern()),
                                acl.entry().host()),
                        LinkedHashMap::new,
                        Collectors.mapping(acl -> word(acl.entry().operation()), Collectors.joining(","))));
        var table = new TextTable("user", "permission", "operations", "resource", "host");
        rows.forEach(
                (row, operations) -> table.add(row.user(), row.permission(), operations, row.resource(), row.host()));
        return table.lines();
    }

    /** Returns {@code topic orders}, {@code topic shop-*} for a prefix, or {@code cluster}. */
    public static String resource(ResourcePattern pattern) {
        return pattern.resourceType() == ResourceType.CLUSTER
                ? word(ResourceType.CLUSTER)
                : word(pattern.resourceType()) + " " + pattern.name()
                        + (pattern.patternType() == PatternType.PREFIXED ? "*" : "");
    }
}
