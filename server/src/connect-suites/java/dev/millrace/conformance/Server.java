package dev.millrace.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/** A server process on 127.0.0.1, with a folder for its settings, data and log. */
final class Server implements AutoCloseable {

    private static final AtomicInteger NEXT_PORT =
            new AtomicInteger(Integer.parseInt(System.getenv().getOrDefault("FIRST_PORT", "24200")));

    /** The value of the variable {@code SUITE_SECRET} in all servers. */
    static final String ENVIRONMENT_SECRET = "from-the-environment";

    private final int port = nextPort();
    private final int secondPort = nextPort();
    private final Path folder;
    private final ProcessBuilder command = new ProcessBuilder();
    private Process process;

    private Server(String name) throws IOException {
        folder = Folders.scratch(name);
        command.directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()));
        command.environment().put("SUITE_SECRET", ENVIRONMENT_SECRET);
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    static int nextPort() {
        return NEXT_PORT.getAndIncrement();
    }

    /** Starts a Millrace broker with a worker. */
    static Server millrace(String name, String settings, String... jvmOptions) throws IOException {
        var server = new Server(name);
        String file =
                server.write(settings + "\nlog.dirs=data\ngroup.initial.rebalance.delay.ms=0\nlisteners=PLAINTEXT://"
                        + server.bootstrap() + "\nhttp.listeners=" + server.url());
        server.command.environment().put("JDK_JAVA_OPTIONS", String.join(" ", jvmOptions));
        server.command.command(
                System.getenv()
                        .getOrDefault(
                                "MILLRACE", Folders.ROOT.resolve("bin/millrace").toString()),
                "server",
                file);
        server.start();
        Wait.until(() -> assertThat(server.log()).contains("millrace ready"));
        return server;
    }

    static Server kafkaWorker(String name, Server broker, String settings) throws IOException {
        var server = new Server(name);
        String file = server.write("""
                bootstrap.servers=%s
                listeners=%s
                group.id=kafka-workers
                key.converter=org.apache.kafka.connect.json.JsonConverter
                value.converter=org.apache.kafka.connect.json.JsonConverter
                plugin.discovery=service_load
                config.storage.topic=connect-configs
                offset.storage.topic=connect-offsets
                status.storage.topic=connect-status
                config.storage.replication.factor=1
                offset.storage.replication.factor=1
                status.storage.replication.factor=1
                """.formatted(broker.bootstrap(), server.url()) + settings);
        server.command.command(java("org.apache.kafka.connect.cli.ConnectDistributed", file));
        server.start();
        Wait.until(() -> server.rest().get("/health"));
        return server;
    }

    static Server kafkaBroker(String name) throws IOException, InterruptedException {
        var server = new Server(name);
        String file = server.write("""
                process.roles=broker,controller
                node.id=1
                log.dirs=data
                listeners=PLAINTEXT://%1$s,CONTROLLER://127.0.0.1:%2$d
                controller.listener.names=CONTROLLER
                controller.quorum.voters=1@127.0.0.1:%2$d
                offsets.topic.replication.factor=1
                offsets.topic.num.partitions=1
                transaction.state.log.replication.factor=1
                transaction.state.log.num.partitions=1
                transaction.state.log.min.isr=1
                group.initial.rebalance.delay.ms=0
                """.formatted(server.bootstrap(), server.secondPort));
        server.command.command(java(
                "kafka.tools.StorageTool", "format", "-t", Uuid.randomUuid().toString(), "-c", file));
        assertThat(server.command.start().waitFor())
                .as("the format of %s", server.folder)
                .isZero();
        server.command.command(java("kafka.Kafka", file));
        server.start();
        return server;
    }

    private static List<String> java(String... arguments) throws IOException {
        String classPath = Files.readString(Folders.OUT.resolve("path"));
        return Stream.concat(
                        Stream.of("java", "-Xmx1g", "-XX:TieredStopAtLevel=1", "-cp", classPath), Stream.of(arguments))
                .toList();
    }

    private String write(String settings) throws IOException {
        return Files.writeString(folder.resolve("server.properties"), settings).toString();
    }

    private void start() throws IOException {
        process = command.start();
        Wait.patiently()
                .failFast("The server has ended: see " + folder, () -> !process.isAlive())
                .untilAsserted(() -> new Socket("127.0.0.1", secondPort).close());
    }

    /** Kills the process, and starts it on the same data. */
    void crash() throws IOException {
        close();
        start();
        Wait.until(() -> rest().get("/health"));
    }

    String bootstrap() {
        return "127.0.0.1:" + port;
    }

    private String url() {
        return "http://127.0.0.1:" + secondPort;
    }

    Rest rest() {
        return new Rest(url());
    }

    Topics topics() {
        return new Topics(bootstrap());
    }

    /** Returns a file in the working directory of the process. */
    Path file(String name) {
        return folder.resolve(name);
    }

    String log() throws IOException {
        return Files.readString(file("log"));
    }

    @Override
    public void close() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }
}
