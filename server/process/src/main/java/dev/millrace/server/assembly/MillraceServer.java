package dev.millrace.server.assembly;

import dev.millrace.broker.BrokerConfig;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.secret.KnownSecrets;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.pipeline.operate.runner.OperationRunner;
import dev.millrace.schemas.client.SaslCredentials;
import dev.millrace.server.UserError;
import dev.millrace.server.config.Role;
import dev.millrace.server.config.ServerConfig;
import io.smallrye.config.SmallRyeConfigProviderResolver;
import io.smallrye.config.inject.ConfigExtension;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.SaslConfigs;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the parts of a process, and starts and stops them in order. Weld connects the parts from a list of bean classes,
 * without scanning the class path.
 */
public final class MillraceServer implements AutoCloseable {

    private final ServerConfig settings;
    private final SeContainer container;
    private Consumer<String> onWait = line -> {};

    private MillraceServer(ServerConfig settings, SeContainer container) {
        this.settings = settings;
        this.container = container;
    }

    /**
     * Starts the parts for the configured roles. If one fails, those before it are stopped again.
     *
     * @throws RuntimeException of the part that could not start
     */
    public static MillraceServer start(ServerConfig configured) {
        MillraceServer server = assemble(configured);
        server.startParts(null);
        return server;
    }

    /** Connects the parts and starts none, so that nothing is created or bound yet. */
    public static MillraceServer assemble(ServerConfig configured) {
        KnownSecrets.OF_PROCESS.add(KnownSecrets.Use.RUNNING, configured.secrets());
        ServerConfig settings = withDefaultRoles(configured);
        check(settings);
        ConfigProviderResolver.setInstance(new SmallRyeConfigProviderResolver());
        ConfigProviderResolver.instance().registerConfig(settings.source(), MillraceServer.class.getClassLoader());
        SeContainer container = SeContainerInitializer.newInstance()
                .disableDiscovery()
                // This program stops Weld itself, in order. Weld's own hook would run in parallel and write to standard
                // output.
                .addProperty("org.jboss.weld.se.shutdownHook", false)
                .setClassLoader(MillraceServer.class.getClassLoader())
                .addExtensions(new ConfigExtension(), new SettingsExtension(settings))
                .addBeanClasses(BrokerService.class, ConnectService.class, HttpService.class)
                .initialize();
        return new MillraceServer(settings, container);
    }

    /**
     * Keeps the stored connectors of an assembled server from starting until {@link ConnectWorker#release}.
     *
     * @param complete the settings of the assembly, with further ones for the worker
     */
    public void holdConnectors(ServerConfig complete) {
        container.select(ConnectService.class).get().hold(complete);
    }

    /**
     * Starts the parts of an assembled server. If one fails, the server is closed.
     *
     * @param plugins for the worker, which the caller closes after the server; null to let the worker find them
     */
    public void startParts(@Nullable Plugins plugins) {
        startParts(plugins, InstantSource.system());
    }

    /** Starts the parts with another {@linkplain ConnectWorker#clock clock for the worker}. */
    public void startParts(@Nullable Plugins plugins, InstantSource clock) {
        try {
            container.select(ConnectService.class).get().share(plugins, clock);
            container.getBeanManager().getEvent().fire(new Starting(onWait));
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    /**
     * Leaves out the Connect worker in a cluster: its brokers should share their heap with plugins only on request. Leaves it out
     * also where it could not log in, as with the file of a secured Apache Kafka.
     */
    static ServerConfig withDefaultRoles(ServerConfig settings) {
        if (settings.setsRoles()) {
            return settings;
        }
        BrokerConfig broker = BrokerConfig.parse(settings.broker());
        Logger log = LoggerFactory.getLogger(MillraceServer.class);
        if (broker.describesCluster()) {
            log.info("This node of a cluster runs no connectors: add connect to process.roles to run them");
            return settings.withRoles("broker,controller");
        }
        Optional<String> lack = new OwnListener(settings, broker.endpoints()).lack();
        if (lack.isEmpty() || !settings.connect().isEmpty()) {
            return settings;
        }
        log.warn("This node runs no connectors and no schema registry, since {}", lack.get());
        return settings.withRoles("broker,controller");
    }

    /**
     * Checks settings before anything is started.
     *
     * @throws RuntimeException in one line for the user, as {@link #start} would
     */
    public static void check(ServerConfig settings) {
        if (settings.has(Role.BROKER) || settings.has(Role.CONTROLLER)) {
            BrokerConfig broker = BrokerConfig.parse(settings.broker());
            if (settings.has(Role.BROKER) && settings.has(Role.SCHEMAS)) {
                new OwnListener(settings, broker.endpoints()).addresses();
            }
        }
        String login = settings.connect().getOrDefault(SaslConfigs.SASL_JAAS_CONFIG, "");
        if (!login.isEmpty() && !login.contains("${")) {
            try {
                SaslCredentials.check(login);
            } catch (ConfigException e) {
                throw new UserError(ServerConfig.CONNECT_PREFIX + e.getMessage(), e);
            }
        }
        if (settings.firstUsersFile() != null && !settings.has(Role.BROKER) && !settings.has(Role.CONTROLLER)) {
            throw new UserError(ServerConfig.FIRST_USERS_FILE
                    + " is set, but this process has no broker: move the setting to the brokers");
        }
        if (settings.has(Role.CONNECT)) {
            // The worker starts with the first request, which is too late to report a wrong setting.
            for (String folder : workerConfig(settings, "127.0.0.1:0").pluginPath()) {
                if (!Files.exists(Path.of(folder))) {
                    throw new UserError(ServerConfig.CONNECT_PREFIX + WorkerConfig.PLUGIN_PATH + ": " + folder
                            + " is not there: create it, or correct the setting");
                }
            }
        }
        HttpPlan.of(settings);
    }

    /** Returns the file for the audit log of such a server, found on demand; empty if its lines belong in the main log. */
    public static Optional<Supplier<Path>> auditLogFile(ServerConfig settings) {
        String file = settings.auditLogFile();
        if (file.equals("stderr") || (file.isEmpty() && !settings.hasNode())) {
            return Optional.empty();
        }
        return Optional.of(() -> file.isEmpty()
                ? BrokerConfig.parse(settings.broker()).logDirs().get(0).resolve("audit.log")
                : Path.of(file));
    }

    /** Sets the receiver of the lines that tell why the node waits for its cluster. Call it before {@link #startParts}. */
    public void onWait(Consumer<String> listener) {
        onWait = listener;
    }

    /** Returns the settings of the Connect worker of such a server. */
    public static WorkerConfig workerConfig(ServerConfig settings, String bootstrapServers) {
        return ConnectService.workerConfig(settings, bootstrapServers);
    }

    /** Returns the addresses of the broker here, or of the configured cluster. */
    public String bootstrapServers() {
        return container.select(BrokerService.class).get().addresses();
    }

    /** Completes with a message in one line when the broker can't continue. The server has to be closed then. */
    public CompletionStage<String> failure() {
        return container.select(BrokerService.class).get().failure();
    }

    /**
     * Stops within the time as far as possible, when the disk has failed. Parts that wait for the disk don't end by
     * themselves, and have nothing to save.
     */
    public void abandon(long timeoutMs) throws InterruptedException {
        Thread closing = Thread.ofPlatform().name("close").daemon().start(this::close);
        closing.join(timeoutMs);
    }

    /** Returns the scheme, host and port; empty when the node serves no HTTP. */
    public Optional<String> httpAddress() {
        return container.select(HttpService.class).get().address();
    }

    /** Returns the address of the console for a browser on this machine; empty when the process serves none. */
    public Optional<String> consoleAddress() {
        return container.select(HttpService.class).get().consoleAddress();
    }

    /** Returns {@code http://host:port} of {@value ServerConfig#SCHEMAS_LISTENERS}; empty without that setting. */
    public Optional<String> schemasAddress() {
        return container.select(HttpService.class).get().schemasAddress();
    }

    /**
     * Returns the schema registry for connectors and jobs: {@value ServerConfig#SCHEMA_REGISTRY_URL}, or else an address by
     * which this process can call its own. It may contain a password. Empty when it has neither.
     */
    public Optional<String> schemaRegistryUrl() {
        return container.select(HttpService.class).get().schemaRegistryUrl();
    }

    /** Returns the Connect worker, and starts it if necessary. */
    public ConnectWorker connectWorker() {
        return container.select(ConnectService.class).get().worker();
    }

    /** Returns the runner of the worker's operations. */
    public OperationRunner operations() {
        return container.select(HttpService.class).get().operations().runner();
    }

    /** Returns whether an operation runs here, without creating the runner. */
    public boolean runsOperation() {
        return container.select(HttpService.class).get().operations().isBusy();
    }

    /** Stops all parts in reverse order. Idempotent. */
    @Override
    public void close() {
        if (!container.isRunning()) {
            return;
        }
        try {
            container.getBeanManager().getEvent().fire(new Stopping());
        } finally {
            container.close();
            ConfigProviderResolver.instance().releaseConfig(settings.source());
        }
    }
}
