package dev.millrace.cli.secure;

import static org.apache.kafka.common.acl.AclOperation.ALL;
import static org.apache.kafka.common.acl.AclOperation.ALTER;
import static org.apache.kafka.common.acl.AclOperation.ALTER_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;

import dev.millrace.server.config.FirstUsers;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Decides the first two users of a cluster and the security settings of its nodes. Neither user can act as a node. */
final class FirstStart {

    private static final String ADMIN = "admin";
    private static final String PROCESS = "millrace";
    private static final ScramMechanism MECHANISM = ScramMechanism.SCRAM_SHA_512;

    private final String adminPassword = Passwords.generate();
    private final String processPassword = Passwords.generate();

    String adminFile(ClientFile cluster) {
        return cluster.withPassword(ADMIN, MECHANISM, adminPassword);
    }

    String firstUsers() {
        List<AclBinding> acls = new ArrayList<>(acls(ADMIN, ALTER, ALTER_CONFIGS));
        // The workers run whatever an administrator deploys.
        acls.addAll(acls(PROCESS, DESCRIBE, DESCRIBE_CONFIGS));
        return new FirstUsers(
                        List.of(
                                FirstUsers.User.salted(ADMIN, MECHANISM, adminPassword),
                                FirstUsers.User.salted(PROCESS, MECHANISM, processPassword)),
                        acls)
                .toJson();
    }

    /** Returns these rights on the cluster, and all on topics, groups and transactions. */
    private static List<AclBinding> acls(String user, AclOperation... onCluster) {
        List<AclBinding> acls = new ArrayList<>();
        for (AclOperation operation : onCluster) {
            acls.add(allow(user, operation, ResourceType.CLUSTER, Resource.CLUSTER_NAME));
        }
        for (ResourceType type : List.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID)) {
            acls.add(allow(user, ALL, type, ResourcePattern.WILDCARD_RESOURCE));
        }
        return acls;
    }

    private static AclBinding allow(String user, AclOperation operation, ResourceType type, String name) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
    }

    /** Returns the end of each node's settings file. */
    String settings() {
        return String.join(
                "\n",
                "",
                "# Security. These lines are the same on all nodes; ${config.dir} is the folder of this file.",
                "",
                "# Clients log in on " + SecuredNode.CLIENTS + ". Nodes show each other their certificates.",
                "listener.security.protocol.map=%s:SASL_SSL,%s:SSL,%s:SSL"
                        .formatted(SecuredNode.CLIENTS, SecuredNode.BROKERS, SecuredNode.CONTROLLER),
                "inter.broker.listener.name=" + SecuredNode.BROKERS,
                "controller.listener.names=" + SecuredNode.CONTROLLER,
                "sasl.enabled.mechanisms=" + MECHANISM.mechanismName(),
                requireCertificates(SecuredNode.BROKERS),
                requireCertificates(SecuredNode.CONTROLLER),
                "# HTTPS takes a password or a certificate.",
                "ssl.client.auth=requested",
                "",
                "ssl.keystore.type=PEM",
                "ssl.keystore.location=${config.dir}/" + SecureFolder.NODE_KEY,
                "ssl.truststore.type=PEM",
                "ssl.truststore.location=${config.dir}/" + SecureFolder.TRUSTED,
                "",
                "# All nodes are one super user. A client's certificate stands for the user in its CN.",
                "ssl.principal.mapping.rules=" + Authority.MAPPING_RULES,
                "super.users=" + Authority.NODE_PRINCIPAL,
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "first.users.file=${config.dir}/" + SecureFolder.FIRST_USERS,
                "",
                "# The login of the worker, its connectors and jobs, the schema registry and the console.",
                "connect.security.protocol=SASL_SSL",
                "connect.sasl.mechanism=" + MECHANISM.mechanismName(),
                "connect.sasl.jaas.config=" + ClientFile.jaasConfig(PROCESS, processPassword),
                "connect.ssl.truststore.type=PEM",
                "connect.ssl.truststore.location=${config.dir}/" + SecureFolder.TRUSTED,
                "# Administrators may deploy the code of jobs.",
                "connect.job.code.allow=always",
                "");
    }

    private static String requireCertificates(String listener) {
        return "listener.name." + listener.toLowerCase(Locale.ROOT) + ".ssl.client.auth=required";
    }
}
