package dev.millrace.server.assembly;

import dev.millrace.broker.Broker;
import dev.millrace.broker.BrokerConfig;
import dev.millrace.server.UserError;
import dev.millrace.server.config.HttpsSettings;
import dev.millrace.server.config.Role;
import dev.millrace.server.config.ServerConfig;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Runs the broker if the process has that role. Knows the cluster's address in any case. */
@Singleton
class BrokerService {

    private final ServerConfig settings;
    private @Nullable Broker broker;

    @Inject
    BrokerService(ServerConfig settings) {
        this.settings = settings;
    }

    void start(@Observes @Priority(Starting.BROKER) Starting starting) {
        if (settings.has(Role.BROKER) || settings.has(Role.CONTROLLER)) {
            broker = Broker.start(config().withOwnTopics(settings.ownTopics()), starting.onWait());
            Path firstUsers = settings.firstUsersFile();
            if (firstUsers != null && settings.has(Role.BROKER)) {
                FirstUsersLoader.storeOnce(firstUsers, broker);
            }
        }
    }

    /** Leaves out the settings that only HTTPS reads, or the broker would refuse them. */
    private BrokerConfig config() {
        Map<String, String> own = settings.broker();
        BrokerConfig config = BrokerConfig.parse(own);
        Optional<String> ignored = config.ignoredClientAuth();
        if (ignored.isPresent()
                && !(HttpPlan.of(settings).hasHttps() && HttpsSettings.reads(settings, "ssl.client.auth"))) {
            throw new UserError(ignored.get());
        }
        if (config.usesTls() || !HttpPlan.of(settings).hasHttps()) {
            return config;
        }
        own.keySet().removeIf(name -> HttpsSettings.reads(settings, name));
        return BrokerConfig.parse(own);
    }

    void stop(@Observes @Priority(Stopping.BROKER) Stopping stopping) {
        if (broker != null) {
            broker.close();
        }
    }

    /** Returns the broker or controller of this process, once it has started. */
    Optional<Broker> running() {
        return Optional.ofNullable(broker);
    }

    /** Returns whether the broker knows the topic. */
    boolean hasTopic(String name) {
        return broker != null && broker.hasTopic(name);
    }

    /** Completes with a message in one line when the broker can't continue. Never completes without a broker. */
    CompletionStage<String> failure() {
        return broker == null ? new CompletableFuture<>() : broker.failure();
    }

    /** Returns all addresses of the broker, or those of the configured cluster. */
    String addresses() {
        return broker != null && settings.has(Role.BROKER) ? broker.bootstrapServers() : bootstrapServers();
    }

    /**
     * Returns the addresses for the clients of this process: a listener of the broker, or the configured cluster.
     *
     * @throws UserError when the clients' settings fit no listener
     */
    String bootstrapServers() {
        if (broker != null && settings.has(Role.BROKER)) {
            return new OwnListener(settings, broker.endpoints()).addresses();
        }
        // A worker or registry can't use the listener of a controller.
        if (broker != null && !settings.has(Role.SCHEMAS)) {
            return broker.bootstrapServers();
        }
        String elsewhere = settings.bootstrapServers();
        if (elsewhere == null) {
            throw new UserError("this process has no broker (" + ServerConfig.PROCESS_ROLES + "): set "
                    + ServerConfig.BOOTSTRAP_SERVERS + " to the cluster that it works on");
        }
        return elsewhere;
    }
}
