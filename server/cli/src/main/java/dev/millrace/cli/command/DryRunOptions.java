package dev.millrace.cli.command;

import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.connect.worker.WorkerConfig;
import dev.millrace.connect.worker.preview.DryRun;
import dev.millrace.pipeline.declaration.Declaration;
import dev.millrace.pipeline.declaration.DeclaredConnector;
import dev.millrace.pipeline.plan.Planner;
import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.server.config.HttpListener;
import dev.millrace.server.config.RegistrySettings;
import dev.millrace.server.config.ServerConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.cli.Options;

/** The options of commands that run a connector's stages in this process. */
public final class DryRunOptions {

    private DryRunOptions() {}

    public static Options options() {
        return new Options()
                .addOption(DeclarationArgument.setOption())
                .addOption(Command.valued(
                        "plugin-path", "FOLDER", "A folder with further plugins. May be given several times."))
                .addOption(
                        Command.valued(
                                "config",
                                "FILE",
                                "A server's properties, for the worker's converters, schema registry, plugins and config providers."))
                .addOption(Command.valued("override", "NAME=VALUE", "A server setting. May be given several times."));
    }

    public static List<DeclaredConnector> connectors(Invocation invocation) throws UsageException {
        Declaration declaration = DeclarationArgument.read(
                invocation, Map.of("data.dir", Path.of("data").toAbsolutePath().toString()));
        return Planner.plan(declaration, job -> false).connectors();
    }

    public static DryRun open(Invocation invocation) throws UsageException {
        return new DryRun(worker(invocation));
    }

    /** Opens a run that waits no longer than this for the description of a source. */
    public static DryRun open(Invocation invocation, Duration timeout) throws UsageException {
        return new DryRun(worker(
                invocation, List.of(ServerConfig.CONNECT_PREFIX + "plugin.call.timeout.ms=" + timeout.toMillis())));
    }

    public static WorkerConfig worker(Invocation invocation) throws UsageException {
        return worker(invocation, List.of());
    }

    private static WorkerConfig worker(Invocation invocation, List<String> defaults) throws UsageException {
        Path file = invocation.value("config").map(Path::of).orElse(null);
        List<String> overrides = new ArrayList<>(defaults);
        overrides.addAll(invocation.values("override"));
        ServerConfig server = ServerConfig.load(file, overrides);
        BrokerAccess cluster = BrokerOptions.access(invocation)
                .orElseGet(
                        () -> BrokerAccess.of(Objects.requireNonNullElse(server.bootstrapServers(), "127.0.0.1:9092")));
        String brokers = cluster.bootstrapServers();
        cluster.requireOwn("connect.bootstrap.servers", server.connect().get(WorkerConfig.BOOTSTRAP_SERVERS));
        cluster.settings().forEach((name, value) -> overrides.add(0, ServerConfig.CONNECT_PREFIX + name + "=" + value));
        List<String> folders = new ArrayList<>(invocation.values("plugin-path"));
        folders.addAll(MillraceServer.workerConfig(server, brokers).pluginPath());
        overrides.add(ServerConfig.CONNECT_PREFIX + WorkerConfig.PLUGIN_PATH + "=" + String.join(",", folders));
        overrides.add(ServerConfig.CONNECT_PREFIX + WorkerConfig.SCHEMA_REGISTRY_URL + "=" + registryUrl(server));
        return MillraceServer.workerConfig(ServerConfig.load(file, overrides), brokers);
    }

    /** Returns the schema registry that such a server gives to its converters. */
    private static String registryUrl(ServerConfig server) {
        HttpListener own = HttpListener.parse(server.httpListeners());
        String host = own.host().equals("0.0.0.0") ? "127.0.0.1" : own.host();
        return Objects.requireNonNullElse(
                RegistrySettings.of(server).foreignUrl(), "http://" + host + ":" + own.port());
    }
}
