package dev.millrace.cli.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.Broker;
import dev.millrace.broker.BrokerConfig;
import dev.millrace.cli.main.Millrace;
import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.server.config.ServerConfig;
import dev.millrace.server.logging.Logs;
import dev.millrace.streams.Job;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.Produced;
import dev.millrace.testing.FreePorts;
import dev.millrace.testing.RegistryCalls;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands against a broker that takes no request without a login. */
@Tag("long")
class SecuredClusterTest {

    private static final String PASSWORD = "correct-horse-battery";

    @TempDir
    static Path folder;

    private static LoginGate gate;
    private static Broker broker;

    private final StringWriter output = new StringWriter();

    public static final class DslCopy implements Job {

        @Override
        public Topology build(JobContext context) {
            var builder = new StreamsBuilder();
            builder.stream("b", Consumed.with(Serdes.Bytes(), Serdes.Bytes()))
                    .to("c", Produced.with(Serdes.Bytes(), Serdes.Bytes()));
            return builder.build();
        }
    }

    @BeforeAll
    static void start() throws IOException {
        gate = new LoginGate(PASSWORD);
        int port = FreePorts.next();
        broker = Broker.start(BrokerConfig.parse(Map.of(
                "listeners",
                "PLAINTEXT://127.0.0.1:" + port,
                "advertised.listeners",
                "PLAINTEXT://" + gate.address(),
                "log.dirs",
                folder.resolve("log").toString(),
                "group.initial.rebalance.delay.ms",
                "0",
                "offsets.topic.num.partitions",
                "1",
                "transaction.state.log.num.partitions",
                "1")));
        gate.open(port);
    }

    @AfterAll
    static void stop() throws IOException {
        Logs.toStandardError();
        HoldingSink.WRITTEN.clear();
        broker.close();
        gate.close();
    }

    private static String login(String password) {
        return "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"ada\" password=\""
                + password + "\";";
    }

    private static String file(String password) throws IOException {
        return "--command-config="
                + Files.writeString(
                        folder.resolve("client.properties"), """
                        bootstrap.servers=%s
                        security.protocol=SASL_PLAINTEXT
                        sasl.mechanism=PLAIN
                        sasl.jaas.config=%s
                        """.formatted(gate.address(), login(password)));
    }

    private static String pipeline(String text) throws IOException {
        return Files.writeString(folder.resolve("pipeline.yaml"), "finite: true\n" + text)
                .toString();
    }

    private int execute(String... arguments) {
        return new Millrace(new PrintWriter(output), new PrintWriter(output)).execute(arguments);
    }

    @Test
    void one_file_reaches_all_clients_of_a_run_and_leaves_no_trace() throws IOException {
        String pipeline = pipeline("""
                name: secured
                topics: {a: , b: , c: }
                errors: {dead.letter.topics: [bad]}
                connectors:
                  read: {%s, to: a, count: 1}
                  write: {%s, topics: c, errors.deadletterqueue.topic.name: bad}
                jobs:
                  first: {class: %s, settings: {from: a, to: b}}
                  second: {class: %s, config: {commit.interval.ms: 100}}
                """.formatted(
                        RunCommandTest.SOURCE,
                        RunCommandTest.SINK,
                        RunCommandTest.Copy.class.getName(),
                        DslCopy.class.getName()));
        Path data = folder.resolve("data");

        assertThat(execute("run", pipeline, "--data=" + data, file(PASSWORD)))
                .as("%s", output)
                .isZero();

        assertThat(HoldingSink.WRITTEN).contains("c=1");
        assertThat(output.toString()).doesNotContain(PASSWORD);
        try (Stream<Path> files = Files.walk(data)) {
            assertThat(files.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allSatisfy(file ->
                            assertThat(Files.readString(file, ISO_8859_1)).doesNotContain(PASSWORD));
        }
    }

    @Test
    void the_overrides_of_the_worker_serve_the_run_too() throws IOException {
        assertThat(execute(
                        "run",
                        pipeline("topics: {d: }"),
                        "--data=" + folder.resolve("overrides"),
                        "--bootstrap-servers=" + gate.address(),
                        "--override=connect.security.protocol=SASL_PLAINTEXT",
                        "--override=connect.sasl.mechanism=PLAIN",
                        "--override=connect.sasl.jaas.config=" + login(PASSWORD)))
                .as("%s", output)
                .isZero();
    }

    private static MillraceServer registry(String password) {
        return MillraceServer.start(ServerConfig.of(
                Map.of(
                        "process.roles", "schemas",
                        "bootstrap.servers", gate.address(),
                        "http.listeners", "http://127.0.0.1:0",
                        "connect.security.protocol", "SASL_PLAINTEXT",
                        "connect.sasl.mechanism", "PLAIN",
                        "connect.sasl.jaas.config", login(password)),
                Map.of()));
    }

    @Test
    void the_schema_registry_logs_in_with_the_settings_of_the_worker() throws Exception {
        try (MillraceServer server = registry(PASSWORD)) {
            assertThat(new RegistryCalls(server.schemaRegistryUrl().orElseThrow())
                            .register("s", "S")
                            .body())
                    .contains("\"id\":1");
        }
        try (MillraceServer server = registry("wrong-password")) {
            assertThat(new RegistryCalls(server.schemaRegistryUrl().orElseThrow())
                            .register("s", "S")
                            .body())
                    .contains("TLS or SASL settings")
                    .doesNotContain("wrong-password");
        }
    }

    @Test
    void the_cluster_commands_take_the_file() throws IOException {
        assertThat(execute("cluster", "status", file(PASSWORD)))
                .as("%s", output)
                .isZero();
    }

    @Test
    void a_wrong_password_is_named_as_such() throws IOException {
        assertThat(execute("cluster", "status", file("wrong-password"))).isEqualTo(1);
        assertThat(execute("run", pipeline("topics: {d: }"), "--data=" + folder.resolve("no"), file("wrong-password")))
                .isEqualTo(1);

        assertThat(output.toString().lines().filter(line -> line.startsWith("millrace: ")))
                .hasSize(2)
                .allMatch(line -> line.contains("refuse the login") && !line.contains("wrong-password"));
    }

    @Test
    void the_file_is_not_used_for_another_address() throws IOException {
        assertThat(execute("cluster", "status", file(PASSWORD), "--bootstrap-servers=127.0.0.1:1"))
                .isEqualTo(2);
        assertThat(execute(
                        "run",
                        pipeline("topics: {d: }"),
                        "--data=" + folder.resolve("no"),
                        file(PASSWORD),
                        "--override=connect.bootstrap.servers=127.0.0.1:1"))
                .isEqualTo(1);

        assertThat(output.toString()).contains("not for 127.0.0.1:1", "--override connect.bootstrap.servers");
    }
}
