package dev.millrace.server.login;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.DescribeAclsOptions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.jspecify.annotations.Nullable;

/** Reads ACLs from the brokers with the process's own identity. The first login creates its client. Thread-safe. */
public final class RemoteAcls implements AclSource, AutoCloseable {

    private final Map<String, Object> clientSettings;
    private @Nullable Admin admin;
    private boolean closed;

    public RemoteAcls(Map<String, Object> clientSettings) {
        this.clientSettings = new HashMap<>(clientSettings);
        this.clientSettings.put(AdminClientConfig.CLIENT_ID_CONFIG, "millrace-http-roles");
    }

    @Override
    public Optional<Collection<AclBinding>> find(AclBindingFilter filter) {
        try {
            return Optional.of(admin().describeAcls(filter, new DescribeAclsOptions().timeoutMs(TrialLogin.TIMEOUT_MS))
                    .values()
                    .get());
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof SecurityDisabledException) {
                return Optional.empty();
            }
            if (e.getCause() instanceof ClusterAuthorizationException) {
                throw new KafkaException("This process may not read the roles: allow its user DESCRIBE on the cluster");
            }
            throw new KafkaException("The roles can't be read", e.getCause());
        }
    }

    private synchronized Admin admin() {
        if (closed) {
            throw new KafkaException("This server is stopping");
        }
        if (admin == null) {
            admin = Admin.create(clientSettings);
        }
        return admin;
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (admin != null) {
            admin.close(Duration.ZERO);
        }
    }
}
