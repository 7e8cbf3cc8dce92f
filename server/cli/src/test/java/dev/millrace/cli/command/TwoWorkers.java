package dev.millrace.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.cli.access.LoginFile;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.main.Millrace;
import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.server.config.ServerConfig;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.stream.Stream;

/** A server with a broker and a worker, and a second worker of the same group. */
record TwoWorkers(MillraceServer first, MillraceServer second) implements AutoCloseable {

    static TwoWorkers start(Path folder) {
        return start(folder, InstantSource.system());
    }

    static TwoWorkers start(Path folder, InstantSource clock) {
        Map<String, String> common = Map.of(
                "http.listeners", "http://127.0.0.1:0",
                "connect.offset.storage.partitions", "1",
                "connect.status.storage.partitions", "1",
                "connect.plugin.discovery", "service_load");
        var first = MillraceServer.assemble(ServerConfig.of(
                common,
                Map.of(
                        "log.dirs", folder.resolve("first").toString(),
                        "listeners", "PLAINTEXT://127.0.0.1:0",
                        "group.initial.rebalance.delay.ms", "0",
                        "offsets.topic.num.partitions", "1",
                        "transaction.state.log.num.partitions", "1")));
        first.startParts(null, clock);
        var second = MillraceServer.assemble(ServerConfig.of(
                common,
                Map.of(
                        "process.roles",
                        "connect",
                        "connect.job.state.dir",
                        folder.resolve("second/jobs").toString(),
                        "log.dirs",
                        folder.resolve("second").toString(),
                        "bootstrap.servers",
                        first.bootstrapServers())));
        second.startParts(null, clock);
        return new TwoWorkers(first, second);
    }

    static String run(MillraceServer worker, String... command) {
        var out = new StringWriter();
        String[] arguments = Stream.concat(
                        Stream.of(command),
                        Stream.of("--url", client(worker).url().toString()))
                .toArray(String[]::new);
        int status = new Millrace(new PrintWriter(out), new PrintWriter(out)).execute(arguments);
        assertThat(status).as("%s", out).isZero();
        return out.toString();
    }

    static RestClient client(MillraceServer worker) {
        return new RestClient(worker.httpAddress().orElseThrow(), LoginFile.NONE);
    }

    @Override
    public void close() {
        second.close();
        first.close();
    }
}
