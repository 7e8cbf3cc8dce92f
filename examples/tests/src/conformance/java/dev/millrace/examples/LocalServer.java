package dev.millrace.examples;

import dev.millrace.cli.plugin.LocalPlugins;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.server.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** A server in the test's JVM, for a test that does not kill it. It shares the loaded plugins with the commands of that JVM. */
final class LocalServer implements AutoCloseable {

    private final MillraceServer server;

    LocalServer(Path folder) throws IOException {
        this(folder, Map.of());
    }

    /** @param settings with {@code bootstrap.servers}, the server has no broker of its own */
    LocalServer(Path folder, Map<String, String> settings) throws IOException {
        Installation.prepare();
        Map<String, String> usual = new HashMap<>();
        usual.put("http.listeners", "http://127.0.0.1:0");
        usual.put("connect.job.state.dir", folder.resolve("state").toString());
        usual.put("connect.offset.storage.partitions", "1");
        usual.put("connect.status.storage.partitions", "1");
        if (settings.containsKey("bootstrap.servers")) {
            usual.put("process.roles", "connect");
        } else {
            usual.put("listeners", "PLAINTEXT://127.0.0.1:0");
            usual.put("log.dirs", folder.resolve("log").toString());
            usual.put("group.initial.rebalance.delay.ms", "0");
            usual.put("offsets.topic.num.partitions", "1");
            usual.put("transaction.state.log.num.partitions", "1");
        }
        ServerConfig config = ServerConfig.of(usual, settings);
        server = MillraceServer.assemble(config);
        server.startParts(LocalPlugins.of(MillraceServer.workerConfig(config, "127.0.0.1:0")));
    }

    /** Runs a command for this server, requires status 0, and returns the output. Paths must be absolute. */
    String run(String arguments) {
        return run(0, arguments);
    }

    String run(int status, String arguments) {
        return InProcess.run(status, arguments + " --url " + url());
    }

    String url() {
        return server.httpAddress().orElseThrow();
    }

    String bootstrapServers() {
        return server.bootstrapServers();
    }

    ConnectWorker connectWorker() {
        return server.connectWorker();
    }

    @Override
    public void close() {
        server.close();
    }
}
