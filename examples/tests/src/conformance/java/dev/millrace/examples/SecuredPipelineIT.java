package dev.millrace.examples;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.testing.FreePorts;
import dev.millrace.testing.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deploys a pipeline with Avro on a secured server, whose log has the level of debugging. */
@Tag("long")
class SecuredPipelineIT {

    private static final Pattern LOGIN = Pattern.compile("username=\"(\\w+)\" password=\"([^\"]+)\"");

    @Test
    void the_rows_are_exact_and_no_password_leaves_its_file(@TempDir Path folder) throws IOException {
        try (var terminal = new Terminal(folder)) {
            int port = FreePorts.firstOf(4);
            terminal.run("bin/millrace secure init --base-port " + port + " --http-port " + (port + 3));
            Path settings = terminal.resolve("secure/node-1/server.properties");
            Path admin = terminal.resolve("secure/admin.properties");
            Files.writeString(terminal.resolve("logging.properties"), """
                    handlers=java.util.logging.ConsoleHandler
                    java.util.logging.ConsoleHandler.level=FINE
                    .level=FINE
                    """);
            Files.writeString(terminal.resolve("shop.yaml"), """
                    name: shop
                    sources:
                      orders: {path: examples/sales-by-country/orders.csv}
                      customers: {path: examples/sales-by-country/customers.csv, key: id}
                    jobs:
                      sales: {source: examples/sales-by-country/Sales.java}
                    sinks:
                      report: {path: rows/, config: {rotate.idle.ms: 100}}
                    """);
            Command server = terminal.start("env MILLRACE_JVM_OPTS='-XX:TieredStopAtLevel=1"
                    + " -Djava.util.logging.config.file=logging.properties' bin/millrace server " + settings
                    + " --override log.dirs=data --override group.initial.rebalance.delay.ms=0"
                    + " --override offsets.topic.num.partitions=1 --override transaction.state.log.num.partitions=1"
                    + " --override connect.offset.storage.partitions=1");
            server.awaitOutput("millrace ready");
            terminal.export("MILLRACE_COMMAND_CONFIG", admin.toString());

            // Each command has a process, so that it hides only the secrets that it has learned itself.
            terminal.launch("bin/millrace apply shop.yaml");

            server.awaitResult(() -> assertThat(terminal.resolve("rows/sales_by_country.csv"))
                    .content(UTF_8)
                    .isEqualToNormalizingNewlines("""
                            country,orders,amount
                            Côte d'Ivoire,3,480.55
                            Germany,5,364.44
                            Japan,2,1264.55
                            Norway,3,124.97
                            United Kingdom,3,1000325.26
                            """));
            assertThat(terminal.launch("bin/millrace tail sales-by-country")).contains("1000325.26");
            assertThat(terminal.launch("bin/millrace preview shop.yaml --connector shop-report --records 1 --timeout "
                            + Patience.LIMIT.toSeconds()))
                    .contains("records: 1, dropped: 0, failed: 0");
            String arguments = server.process().info().commandLine().orElseThrow();
            server.stop();

            List<String> secrets = new ArrayList<>(secrets(settings));
            secrets.addAll(secrets(admin));
            assertThat(arguments).doesNotContain(secrets);
            assertThat(server.printed()).contains("FINE");
            try (Stream<Path> all = Files.walk(folder)) {
                for (Path file : all.filter(Files::isRegularFile).toList()) {
                    if (!file.equals(settings) && !file.equals(admin) && !file.startsWith(folder.resolve("package"))) {
                        String text = Files.readString(file, ISO_8859_1);
                        assertThat(secrets).as("%s", file).noneMatch(text::contains);
                    }
                }
            }
        }
    }

    /** Returns the password in a file, and its form in an HTTP header. */
    private static List<String> secrets(Path file) throws IOException {
        Matcher login = LOGIN.matcher(Files.readString(file));
        assertThat(login.find()).as("a login in %s", file).isTrue();
        String basic = login.group(1) + ":" + login.group(2);
        return List.of(login.group(2), Base64.getEncoder().encodeToString(basic.getBytes(UTF_8)));
    }
}
