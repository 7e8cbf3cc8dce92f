package dev.millrace.broker.chaos;

import dev.millrace.testing.TestAuthority;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/**
 * Secures a {@link KillableCluster} if {@code -Dmillrace.chaos.secured=true}: mutual TLS to controllers, SCRAM over TLS in
 * short sessions to brokers, and loads that depend on ACLs. Without the property every method changes nothing.
 */
final class ClusterSecurity {

    static final boolean ON = Boolean.getBoolean("millrace.chaos.secured");

    private static final String MECHANISM = "SCRAM-SHA-512";
    private static final String PASSWORD = "chaos";

    /** TLS hides the client id from a proxy, so node n offers the first n of these. Clients offer more. */
    private static final List<String> CIPHER_SUITES =
            List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");

    /** The headers, version and random bytes of a ClientHello. */
    private static final int SESSION_ID_POSITION = 43;

    private ClusterSecurity() {}

    static Map<String, String> ofNode(int id) {
        if (!ON) {
            return Map.of();
        }
        Map<String, String> settings =
                new HashMap<>(TestAuthority.TRUSTED.issue("CN=node").settings());
        settings.put("listener.security.protocol.map", "PLAINTEXT:SASL_SSL,CONTROLLER:SSL");
        settings.put("ssl.client.auth", "required");
        settings.put("ssl.cipher.suites", String.join(",", CIPHER_SUITES.subList(0, id)));
        settings.put("sasl.enabled.mechanisms", MECHANISM);
        settings.put("sasl.mechanism.inter.broker.protocol", MECHANISM);
        settings.put("listener.name.plaintext.scram-sha-512.sasl.jaas.config", jaas("node"));
        settings.put("connections.max.reauth.ms", "20000");
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        settings.put("super.users", "User:node;User:CN=node");
        return settings;
    }

    /** Returns the id of the node that has sent a ClientHello, or {@link SilentProxy#CLIENT}. */
    static int originOf(DataInputStream hello) throws IOException {
        hello.skipNBytes(SESSION_ID_POSITION);
        hello.skipNBytes(hello.readUnsignedByte());
        int suites = hello.readUnsignedShort() / Short.BYTES;
        return suites <= CIPHER_SUITES.size() ? suites : SilentProxy.CLIENT;
    }

    static Map<String, Object> ofAdministrator() {
        return login("node");
    }

    static Map<String, Object> ofLoad() {
        return login("load");
    }

    private static Map<String, Object> login(String user) {
        if (!ON) {
            return Map.of();
        }
        return Map.of(
                "security.protocol",
                "SASL_SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                TestAuthority.TRUSTED.issue("CN=node").authority().toString(),
                "sasl.mechanism",
                MECHANISM,
                "sasl.jaas.config",
                jaas(user));
    }

    private static String jaas(String user) {
        return "%s required username=%s password=%s;".formatted(ScramLoginModule.class.getName(), user, PASSWORD);
    }

    /** Adds the loads' ACLs and then their user, and waits until each broker admits that user. */
    static void admitLoads(Admin admin, String bootstrapServers) throws Exception {
        if (!ON) {
            return;
        }
        admin.createAcls(List.of(
                        allow(AclOperation.READ, ResourceType.TOPIC),
                        allow(AclOperation.WRITE, ResourceType.TOPIC),
                        allow(AclOperation.READ, ResourceType.GROUP),
                        allow(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID)))
                .all()
                .get();
        ScramCredentialInfo info = new ScramCredentialInfo(ScramMechanism.fromMechanismName(MECHANISM), 4096);
        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("load", info, PASSWORD)))
                .all()
                .get();
        for (String broker : bootstrapServers.split(",")) {
            KillableCluster.eventually(() -> logIn(broker));
        }
    }

    private static AclBinding allow(AclOperation operation, ResourceType type) {
        return new AclBinding(
                new ResourcePattern(type, "*", PatternType.LITERAL),
                new AccessControlEntry("User:load", "*", operation, AclPermissionType.ALLOW));
    }

    private static void logIn(String broker) throws Exception {
        Map<String, Object> settings = new HashMap<>(ofLoad());
        settings.put("bootstrap.servers", broker);
        Admin admin = Admin.create(settings);
        try {
            admin.describeCluster().clusterId().get();
        } finally {
            admin.close(Duration.ZERO);
        }
    }
}
