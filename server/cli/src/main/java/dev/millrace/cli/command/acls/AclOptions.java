package dev.millrace.cli.command.acls;

import static org.apache.kafka.common.acl.AclOperation.ALL;
import static org.apache.kafka.common.acl.AclOperation.ALTER;
import static org.apache.kafka.common.acl.AclOperation.ALTER_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.CLUSTER_ACTION;
import static org.apache.kafka.common.acl.AclOperation.CREATE;
import static org.apache.kafka.common.acl.AclOperation.DELETE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.IDEMPOTENT_WRITE;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.TWO_PHASE_COMMIT;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.apache.kafka.common.resource.ResourceType.CLUSTER;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.apache.kafka.common.resource.ResourceType.TRANSACTIONAL_ID;

import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.secure.Hosts;
import dev.millrace.connect.access.Right;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.cli.Options;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.SecurityUtils;

/** The options that name resources, operations and a host. */
final class AclOptions {

    private static final String ANY = "*";
    private static final List<ResourceType> RESOURCES = List.of(TOPIC, GROUP, TRANSACTIONAL_ID, CLUSTER);
    private static final List<String> OPERATIONS = Stream.of(AclOperation.values())
            .filter(operation ->
                    RESOURCES.stream().anyMatch(type -> possible(type).contains(operation)))
            .map(Right::word)
            .toList();

    private AclOptions() {}

    static Options resources() {
        return new Options()
                .addOption(Command.repeated("topic", "TOPIC", "A topic, or '*'."))
                .addOption(Command.repeated("group", "GROUP", "A consumer group, or '*'."))
                .addOption(Command.repeated("transactional-id", "ID", "A transactional id, or '*'."))
                .addOption(Command.flag("cluster", "The cluster itself."));
    }

    static Options changes() {
        return new Options()
                .addOption(Command.flag("producer", "Write the topics, and use the transactional ids."))
                .addOption(Command.flag("consumer", "Read the topics, and join the groups."))
                .addOption(Command.valued("operation", "NAME,...", "One of " + String.join(", ", OPERATIONS) + ".")
                        .oneOf(OPERATIONS))
                .addOptions(resources())
                .addOption(Command.flag("prefix", "The names are prefixes."))
                .addOption(Command.valued("host", "ADDRESS", "Only for clients at this IP address."))
                .addOption(Command.dryRun());
    }

    /** Returns the named resources, which may be none. */
    static List<ResourcePattern> resources(Invocation invocation, boolean prefixed) throws UsageException {
        List<ResourcePattern> resources = new ArrayList<>();
        for (ResourceType type : List.of(TOPIC, GROUP, TRANSACTIONAL_ID)) {
            for (String name : invocation.values(Right.word(type))) {
                requireName(type, name, prefixed);
                resources.add(new ResourcePattern(type, name, prefixed ? PatternType.PREFIXED : PatternType.LITERAL));
            }
        }
        if (invocation.has("cluster")) {
            resources.add(new ResourcePattern(CLUSTER, Resource.CLUSTER_NAME, PatternType.LITERAL));
        }
        return resources;
    }

    /** A broker takes any name, and an ACL with a wrong one silently matches nothing. */
    private static void requireName(ResourceType type, String name, boolean prefixed) throws UsageException {
        String option = "--" + Right.word(type) + " '" + name + "': ";
        if (name.equals(ANY) && !prefixed) {
            return;
        }
        if (name.endsWith(ANY)) {
            throw new UsageException(option + "write a prefix without the star and add --prefix, or '*' alone for all");
        }
        if (name.isEmpty() || (type == TOPIC && !Topic.isValid(name))) {
            throw new UsageException(option + "expected one valid name; repeat the option for several");
        }
    }

    static boolean namesOperations(Invocation invocation) {
        return invocation.has("operation") || invocation.has("producer") || invocation.has("consumer");
    }

    /** Returns the ACLs that the options stand for: at least one for each resource. */
    static Set<AclBinding> acls(Invocation invocation, KafkaPrincipal user, AclPermissionType permission)
            throws UsageException {
        List<ResourcePattern> resources = resources(invocation, invocation.has("prefix"));
        if (resources.isEmpty()) {
            throw new UsageException("no resource given: add --topic, --group, --transactional-id or --cluster");
        }
        if (!namesOperations(invocation)) {
            throw new UsageException("no operation given: add --producer, --consumer or --operation");
        }
        String host = host(invocation).orElse(ANY);
        Set<AclBinding> acls = new LinkedHashSet<>();
        for (ResourcePattern resource : resources) {
            for (AclOperation operation : operations(invocation, resource.resourceType())) {
                acls.add(
                        new AclBinding(resource, new AccessControlEntry(user.toString(), host, operation, permission)));
            }
        }
        return acls;
    }

    /** READ and WRITE include DESCRIBE. */
    private static Set<AclOperation> operations(Invocation invocation, ResourceType type) throws UsageException {
        Set<AclOperation> operations = EnumSet.noneOf(AclOperation.class);
        if (invocation.has("producer") && (type == TOPIC || type == TRANSACTIONAL_ID)) {
            operations.add(WRITE);
        }
        if (invocation.has("consumer") && (type == TOPIC || type == GROUP)) {
            operations.add(READ);
        }
        for (String list : invocation.values("operation")) {
            for (String word : list.split(",", -1)) {
                operations.add(operation(word, type));
            }
        }
        if (operations.isEmpty()) {
            throw new UsageException(
                    "no operation is given for --" + Right.word(type) + ": remove it, or add --operation");
        }
        return operations;
    }

    /** Also takes Kafka's spellings, such as DescribeConfigs. */
    private static AclOperation operation(String word, ResourceType type) throws UsageException {
        AclOperation operation =
                SecurityUtils.operation(word.strip().replaceAll("[-_]", "").toUpperCase(Locale.ROOT));
        List<AclOperation> possible = possible(type);
        if (!possible.contains(operation)) {
            throw new UsageException("--operation " + word + ": --" + Right.word(type) + " takes "
                    + possible.stream().map(Right::word).collect(Collectors.joining(", ")));
        }
        return operation;
    }

    private static List<AclOperation> possible(ResourceType type) {
        return switch (type) {
            case TOPIC -> List.of(READ, WRITE, CREATE, DELETE, ALTER, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS, ALL);
            case GROUP -> List.of(READ, DELETE, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS, ALL);
            case TRANSACTIONAL_ID -> List.of(WRITE, DESCRIBE, TWO_PHASE_COMMIT, ALL);
            default ->
                List.of(
                        CREATE,
                        ALTER,
                        DESCRIBE,
                        DESCRIBE_CONFIGS,
                        ALTER_CONFIGS,
                        CLUSTER_ACTION,
                        IDEMPOTENT_WRITE,
                        ALL);
        };
    }

    /** Returns the address in Java's form, since a broker compares the text. */
    static Optional<String> host(Invocation invocation) throws UsageException {
        Optional<String> host = invocation.value("host");
        if (host.isEmpty() || host.get().equals(ANY)) {
            return host;
        }
        if (!Hosts.isAddress(host.get())) {
            throw new UsageException(
                    "--host " + host.get() + ": expected one IP address; names and ranges never match");
        }
        try {
            return Optional.of(InetAddress.getByName(host.get()).getHostAddress());
        } catch (UnknownHostException e) {
            throw new IllegalStateException("An address is only parsed", e);
        }
    }
}
