package dev.millrace.cli.command;

import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.cli.plugin.LocalPlugins;
import dev.millrace.cli.run.RunDescriptions;
import dev.millrace.connect.plugin.Ends;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.preview.DryRun;
import dev.millrace.pipeline.declaration.Declaration;
import dev.millrace.pipeline.plan.Plan;
import dev.millrace.pipeline.plan.Planner;
import dev.millrace.pipeline.sql.Descriptions;
import dev.millrace.pipeline.sql.WorkerDescriptions;
import dev.millrace.schemas.client.RegistryConfig;
import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.server.config.HttpListener;
import dev.millrace.server.config.RegistrySettings;
import dev.millrace.server.config.ServerConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** The options of commands that run a connector's stages in this process. */
public final class DryRunOptions {

    private static final String PROVIDERS = ServerConfig.CONNECT_PREFIX + "config.providers";

    /** The config providers with which a run opens its sources. */
    private static final String RUN_PROVIDERS = "env,file,dir";

    private DryRunOptions() {}

    public static Options options() {
        return new Options()
                .addOption(DeclarationArgument.setOption())
                .addOption(pluginPathOption())
                .addOption(
                        Command.valued(
                                "config",
                                "FILE",
                                "A server's properties, for the worker's converters, schema registry, plugins and config providers."))
                .addOption(Command.repeated("override", "NAME=VALUE", "A server setting."));
    }

    public static Option pluginPathOption() {
        return Command.repeated("plugin-path", "FOLDER", "A folder with further plugins.");
    }

    /** Plans with the plugins of the options' worker, and builds the jobs if {@code withJobs} is set. */
    public static Plan plan(Invocation invocation, Declaration declaration, boolean withJobs) throws UsageException {
        return Planner.plan(declaration, ends(invocation), job -> withJobs, descriptions(invocation, declaration));
    }

    /** Returns descriptions from the plugins of the options' worker. */
    public static Descriptions descriptions(Invocation invocation, Declaration declaration) throws UsageException {
        return descriptions(
                invocation,
                declaration,
                worker(invocation, invocation.has("config") ? List.of() : List.of(PROVIDERS + "=" + RUN_PROVIDERS)));
    }

    /** Returns descriptions from the program's own plugins and those of {@code --plugin-path}, for a command without the other options. */
    public static Descriptions localDescriptions(Invocation invocation, Declaration declaration) {
        Map<String, String> settings = Map.of(
                ServerConfig.CONNECT_PREFIX + WorkerConfig.PLUGIN_PATH,
                String.join(",", invocation.values("plugin-path")),
                PROVIDERS,
                RUN_PROVIDERS);
        return descriptions(
                invocation,
                declaration,
                MillraceServer.workerConfig(ServerConfig.of(settings, Map.of()), "127.0.0.1:0"));
    }

    private static Descriptions descriptions(Invocation invocation, Declaration declaration, WorkerConfig worker) {
        return request -> WorkerDescriptions.ask(
                worker,
                LocalPlugins.of(worker),
                request,
                RunDescriptions.offsetsOfRuns(declaration, invocation.workingFolder()));
    }

    /** Returns the ends of the options' worker. A command without these options has the program's own. */
    public static Ends ends(Invocation invocation) throws UsageException {
        boolean hasOptions = Stream.of("plugin-path", "config", "override").anyMatch(invocation::has);
        return LocalPlugins.ends(hasOptions ? worker(invocation).pluginPath() : List.of());
    }

    private static DryRun open(WorkerConfig worker) {
        return new DryRun(worker, LocalPlugins.of(worker));
    }

    public static DryRun open(Invocation invocation) throws UsageException {
        return open(worker(invocation));
    }

    /** Opens a run that waits no longer than this for the description of a source. */
    public static DryRun open(Invocation invocation, Duration timeout) throws UsageException {
        return open(worker(
                invocation, List.of(ServerConfig.CONNECT_PREFIX + "plugin.call.timeout.ms=" + timeout.toMillis())));
    }

    public static WorkerConfig worker(Invocation invocation) throws UsageException {
        return worker(invocation, List.of());
    }

    private static WorkerConfig worker(Invocation invocation, List<String> defaults) throws UsageException {
        Path file = invocation.value("config").map(invocation::path).orElse(null);
        List<String> overrides = new ArrayList<>(defaults);
        overrides.addAll(invocation.values("override"));
        ServerConfig server = ServerConfig.load(file, overrides);
        BrokerAccess cluster = cluster(invocation, server);
        String brokers = cluster.bootstrapServers();
        cluster.requireOwn("connect.bootstrap.servers", server.connect().get(WorkerConfig.BOOTSTRAP_SERVERS));
        cluster.settings().forEach((name, value) -> overrides.add(0, ServerConfig.CONNECT_PREFIX + name + "=" + value));
        List<String> folders = new ArrayList<>(invocation.values("plugin-path"));
        folders.addAll(MillraceServer.workerConfig(server, brokers).pluginPath());
        overrides.add(ServerConfig.CONNECT_PREFIX + WorkerConfig.PLUGIN_PATH + "=" + String.join(",", folders));
        registry(invocation, server, cluster)
                .forEach((name, value) -> overrides.add(0, ServerConfig.CONNECT_PREFIX + name + "=" + value));
        return MillraceServer.workerConfig(ServerConfig.load(file, overrides), brokers);
    }

    /** A server's settings come before the environment's login file. */
    private static BrokerAccess cluster(Invocation invocation, ServerConfig server) throws UsageException {
        String ofServer = server.bootstrapServers();
        boolean isConfigured = ofServer != null
                || invocation.has("config")
                || server.connect().containsKey(WorkerConfig.BOOTSTRAP_SERVERS);
        return !isConfigured
                ? BrokerOptions.accessOrDefault(invocation)
                : BrokerOptions.access(invocation)
                        .orElseGet(() ->
                                BrokerAccess.of(Objects.requireNonNullElse(ofServer, BrokerOptions.DEFAULT_SERVERS)));
    }

    /** Returns the address and login of the registry: that of a server's settings, or else that of other commands. */
    @SuppressWarnings("MixedMutabilityReturnType")
    private static Map<String, Object> registry(Invocation invocation, ServerConfig server, BrokerAccess cluster)
            throws UsageException {
        String url = registryUrl(server);
        if (invocation.has("config") || !url.equals(RestCommand.DEFAULT_URL)) {
            return Map.of(WorkerConfig.SCHEMA_REGISTRY_URL, url);
        }
        Map<String, Object> client = RegistryOptions.settings(invocation, cluster);
        Map<String, Object> settings = new HashMap<>(RegistryConfig.accessSettings(client));
        settings.put(WorkerConfig.SCHEMA_REGISTRY_URL, String.valueOf(client.get(RegistryConfig.URL)));
        return settings;
    }

    /** Returns the schema registry that such a server gives to its converters. */
    private static String registryUrl(ServerConfig server) {
        HttpListener own = HttpListener.parse(server.httpListeners());
        String host = own.host().equals("0.0.0.0") ? "127.0.0.1" : own.host();
        return Objects.requireNonNullElse(
                RegistrySettings.of(server).foreignUrl(), "http://" + host + ":" + own.port());
    }
}
