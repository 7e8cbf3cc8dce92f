package dev.millrace.broker;

import dev.millrace.broker.authorizer.NodeAuthorizer;
import dev.millrace.broker.authorizer.ServerInfo;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.authorizer.Authorizer;

/** Creates and starts the plugin in authorizer.class.name. */
final class AuthorizerPlugin {

    static final String SETTING = "authorizer.class.name";
    private static final String SUPER_USERS = "super.users";

    /** The settings that have an effect only beside an authorizer. */
    static final List<String> SETTINGS = List.of(SETTING, SUPER_USERS, "allow.everyone.if.no.acl.found");

    private AuthorizerPlugin() {}

    /** @throws ConfigException with a one-line message for the user: a missing class, or settings that it rejects */
    static NodeAuthorizer create(BrokerConfig config) {
        PluginClass<Authorizer> type = classIn(config);
        Authorizer plugin = type.instantiate();
        try {
            type.configure(plugin, config.all());
        } catch (ConfigException e) {
            Utils.closeQuietly(plugin, SETTING);
            throw e;
        }
        return new NodeAuthorizer(plugin, config.configured().getOrDefault(SUPER_USERS, ""));
    }

    private static PluginClass<Authorizer> classIn(BrokerConfig config) {
        return new PluginClass<>(SETTING, config.configured().getOrDefault(SETTING, ""), Authorizer.class);
    }

    /**
     * Completes when clients may be admitted. Controller listeners start early, because the ACLs arrive through them.
     *
     * @param onFailure gets one line for the user if the plugin can't start
     */
    static CompletableFuture<Void> start(
            NodeAuthorizer authorizer,
            BrokerConfig config,
            String clusterId,
            List<Endpoint> ofBroker,
            List<Endpoint> ofController,
            Consumer<String> onFailure) {
        List<Endpoint> endpoints =
                Stream.concat(ofBroker.stream(), ofController.stream()).toList();
        ServerInfo node = new ServerInfo(
                new ClusterResource(clusterId),
                config.nodeId(),
                endpoints,
                endpoints.stream()
                        .filter(endpoint ->
                                endpoint.listener().equals(config.listeners().interBroker()))
                        .findFirst()
                        .orElse(endpoints.get(0)),
                ofController.stream().map(Endpoint::listener).toList());
        return CompletableFuture.completedFuture(node)
                .thenCompose(authorizer::start)
                .exceptionally(failure -> {
                    Throwable cause = failure.getCause() == null ? failure : failure.getCause();
                    ConfigException refused = classIn(config).refused("can't start: " + cause, cause);
                    onFailure.accept(String.valueOf(refused.getMessage()));
                    throw refused;
                });
    }
}
