package dev.millrace.server.login;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/**
 * A user and its rights at one moment.
 *
 * @param administrator whether the user may alter the cluster, whatever its ACLs say
 * @param acls those of the user and of all users; null when no ACL limits the user
 * @param clientSettings connect a Kafka client as the user; empty for a certificate
 */
public record Account(
        KafkaPrincipal principal,
        boolean administrator,
        @Nullable List<AclBinding> acls,
        Map<String, Object> clientSettings) {

    @Override
    public String toString() {
        return principal.toString();
    }
}
