package dev.millrace.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import dev.millrace.broker.audit.AuditLog;
import dev.millrace.cli.main.Millrace;
import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.server.config.ServerConfig;
import dev.millrace.server.logging.Logs;
import dev.millrace.streams.Job;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.testing.FreePorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** Runs a node with the files of {@code secure init} for the tests of a class. */
public abstract class OnSecuredNode {

    @TempDir
    static Path folder;

    private static MillraceServer server;

    /** Has a repartition topic and a changelog. */
    public static final class Count implements Job {
        record Tally(long count) {}

        @Override
        public Topology build(JobContext context) {
            var builder = new StreamsBuilder();
            builder.stream("numbers", Integer.class)
                    .groupBy((key, number) -> number % 2 == 0 ? "even" : "odd")
                    .count()
                    .toStream()
                    .mapValues(Tally::new)
                    .to("counts");
            return builder.build();
        }
    }

    @BeforeAll
    static void start() throws IOException {
        int port = FreePorts.firstOf(4);
        execute(
                0,
                "secure init --folder=" + folder.resolve("made") + " --base-port=" + port + " --http-port="
                        + (port + 3));
        Files.move(folder.resolve("made/admin.properties"), file("admin"));
        Path node = Files.move(folder.resolve("made/node-1"), folder.resolve("elsewhere"));
        server = MillraceServer.start(ServerConfig.load(
                node.resolve("server.properties"),
                List.of(
                        "log.dirs=" + folder.resolve("log"),
                        "group.initial.rebalance.delay.ms=0",
                        "offsets.topic.num.partitions=1",
                        "transaction.state.log.num.partitions=1")));
    }

    @AfterAll
    static void stop() {
        Logs.toStandardError();
        HoldingSink.WRITTEN.clear();
        server.close();
    }

    static Path file(String user) {
        return folder.resolve(user + ".properties");
    }

    static String execute(int status, String command) {
        var out = new StringWriter();
        var err = new StringWriter();
        assertThat(new Millrace(new PrintWriter(out), new PrintWriter(err)).execute(command.split(" ")))
                .as("%s: %s%s", command, out, err)
                .isEqualTo(status);
        return command.contains("--output=json") ? out.toString() : out + err.toString();
    }

    static String as(String user, int status, String command) {
        return execute(status, command + " --command-config=" + file(user));
    }

    static String admin(int status, String command) {
        return as("admin", status, command);
    }

    static String auditLog() {
        AuditLog.flush();
        return contentOf(folder.resolve("log/audit.log").toFile());
    }

    static Path pipeline() throws IOException {
        return Files.writeString(folder.resolve("pipeline.yaml"), """
                name: shop
                finite: true
                format: json
                topics: {numbers: , counts: {config: {retention.ms: -1}}}
                errors: {dead.letter.topics: [bad]}
                connectors:
                  read:
                    {%s, to: numbers, topic: numbers, count: 3, errors.tolerance: all, errors.deadletterqueue.topic.name: bad}
                  write: {%s, topics: counts, errors.deadletterqueue.topic.name: bad}
                jobs:
                  count: {class: %s, config: {processing.guarantee: exactly_once_v2}}
                """.formatted(
                        RunCommandTest.SOURCE, RunCommandTest.SINK, Count.class.getName()));
    }
}
