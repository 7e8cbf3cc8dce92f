package dev.millrace.broker;

import dev.millrace.broker.authorizer.NodeAuthorizer;
import dev.millrace.broker.authorizer.ServerInfo;
import dev.millrace.broker.config.BrokerProperties;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.server.authorizer.Authorizer;

/** Creates and starts the plugin in authorizer.class.name. */
final class AuthorizerPlugin {

    static final String SETTING = "authorizer.class.name";
    private static final String EARLY_START = "early.start.listeners";
    private static final String SUPER_USERS = "super.users";

    /** The settings that have an effect only beside an authorizer. */
    static final List<String> SETTINGS = List.of(SETTING, SUPER_USERS, "allow.everyone.if.no.acl.found");

    private AuthorizerPlugin() {}

    /**
     * @param onFailure gets one line for the user when the plugin fails later
     * @throws ConfigException with a one-line message for the user: a missing class, or settings that it rejects
     */
    static NodeAuthorizer create(BrokerConfig config, Consumer<String> onFailure) {
        PluginClass<Authorizer> type =
                new PluginClass<>(SETTING, config.configured().getOrDefault(SETTING, ""), Authorizer.class);
        requireNoEarlyClients(config, type);
        return new NodeAuthorizer(
                type.create(config.all()),
                config.configured().getOrDefault(SUPER_USERS, ""),
                cause -> onFailure.accept(SETTING + "=" + type.name() + ": the authorizer has failed: " + cause));
    }

    /** A plugin that reads its rules through a broker's listener would wait for that listener for ever. */
    private static void requireNoEarlyClients(BrokerConfig config, PluginClass<Authorizer> type) {
        for (String name : config.configured()
                .getOrDefault(EARLY_START, "")
                .toUpperCase(Locale.ROOT)
                .split(",", -1)) {
            if (!name.isBlank()
                    && !config.listeners().ofController().contains(name.strip())
                    && !type.name().equals(BrokerProperties.STANDARD_AUTHORIZER)) {
                throw new ConfigException(EARLY_START + " has " + name.strip()
                        + ", but only controller listeners start before the authorizer: remove it if " + type.name()
                        + " can load without it");
            }
        }
    }

    /**
     * Completes when clients may be admitted. Controller listeners start early, because the ACLs arrive through them.
     */
    static CompletableFuture<Void> start(
            NodeAuthorizer authorizer,
            BrokerConfig config,
            String clusterId,
            List<Endpoint> ofBroker,
            List<Endpoint> ofController) {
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
        return authorizer.start(node);
    }
}
