package dev.millrace.broker.interop;

import dev.millrace.testing.TestAuthority;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/** The settings of a secured {@link MixedCluster}: certificates between nodes and for its administrator, SCRAM for users. */
final class ClusterSecurity {

    static final String MECHANISM = "SCRAM-SHA-512";

    private ClusterSecurity() {}

    static List<String> ofNode() {
        List<String> settings = new ArrayList<>(List.of(
                "listener.security.protocol.map=CLIENTS:SASL_SSL,BROKERS:SSL,CONTROLLER:SSL",
                "inter.broker.listener.name=BROKERS",
                "ssl.client.auth=required",
                "ssl.principal.mapping.rules=RULE:^CN=(.*)$/$1/",
                "sasl.enabled.mechanisms=" + MECHANISM,
                "listener.name.clients.scram-sha-512.sasl.jaas.config=" + ScramLoginModule.class.getName()
                        + " required;",
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users=User:node;User:admin"));
        TestAuthority.TRUSTED.issue("CN=node").settings().forEach((name, value) -> settings.add(name + "=" + value));
        return settings;
    }

    /** Returns the settings of a super user for the listener BROKERS. */
    static Map<String, Object> ofAdministrator() {
        Map<String, Object> settings =
                new HashMap<>(TestAuthority.TRUSTED.issue("CN=admin").settings());
        settings.put("security.protocol", "SSL");
        return settings;
    }

    /** Returns the settings of a user for the listener CLIENTS. */
    static Map<String, Object> ofUser(String name) {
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
                ScramLoginModule.class.getName() + " required username=\"" + name + "\" password=\"" + passwordOf(name)
                        + "\";");
    }

    static String passwordOf(String user) {
        return user + "-secret";
    }
}
