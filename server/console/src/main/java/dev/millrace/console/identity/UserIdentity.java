package dev.millrace.console.identity;

import dev.millrace.connect.access.BrokerLogin;
import dev.millrace.connect.access.Caller;
import dev.millrace.connect.access.MissingRightsException;
import dev.millrace.connect.access.Right;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.console.ConsoleContext;
import dev.millrace.operations.cluster.ClusterClient;
import dev.millrace.operations.cluster.ClusterException;
import dev.millrace.operations.cluster.groups.Groups;
import dev.millrace.operations.cluster.shared.SharedCluster;
import dev.millrace.rows.Causes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;

/** The identity of a user who has logged in. Its clients have none of the server's settings, so they can't have its rights. */
record UserIdentity(Caller caller) implements Identity {

    @Override
    public BrokerLogin consumerLogin() {
        return caller.login()
                .orElseThrow(() -> new RequestRefusedException(
                        403,
                        "The brokers need your password for this, and the console has only your certificate: sign in"
                                + " with a password, or use the millrace command"));
    }

    @Override
    public Map<String, Object> producerSettings() {
        return settings();
    }

    /** Changes are rare, so each has a client of its own, and none stays open. */
    @Override
    public <T> T withClient(Function<ClusterClient, T> work) {
        Map<String, Object> settings = settings();
        String address = String.valueOf(settings.get(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG));
        try (ClusterClient client = SharedCluster.client(ConsoleContext.adminFor(settings), address)) {
            return work.apply(client);
        }
    }

    @Override
    public <T> T withGroups(Function<Groups, T> work) {
        return withClient(client -> work.apply(new Groups(client, settings())));
    }

    @Override
    public <T> T needing(List<Right> rights, Supplier<T> work) {
        try {
            return work.get();
        } catch (RuntimeException e) {
            if (Causes.include(e, AuthenticationException.class)) {
                throw new RequestRefusedException(403, "The brokers do not accept your login: sign out, and in again");
            }
            List<Right> missing =
                    rights.stream().filter(right -> !right.isHeldBy(caller)).toList();
            // Brokers leave a group out of their list if the user may not describe it.
            boolean unlisted = e instanceof ClusterException failure
                    && failure.kind() == ClusterException.Kind.MISSING
                    && !missing.isEmpty();
            if (unlisted || Causes.include(e, AuthorizationException.class)) {
                // The known ACLs may be seconds old, and those with a host name the browser's address.
                throw MissingRightsException.of(caller, missing.isEmpty() ? rights : missing);
            }
            throw e;
        }
    }

    private Map<String, Object> settings() {
        Map<String, Object> settings = new HashMap<>(consumerLogin().clientSettings());
        settings.put(CommonClientConfigs.ENABLE_METRICS_PUSH_CONFIG, false);
        return settings;
    }
}
