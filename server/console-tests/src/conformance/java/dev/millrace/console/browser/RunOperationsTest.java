package dev.millrace.console.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.cli.main.Millrace;
import dev.millrace.cli.run.RunOptions;
import dev.millrace.server.Main;
import dev.millrace.server.logging.Logs;
import dev.millrace.testing.ChildProcess;
import dev.millrace.testing.ProcessStarts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Operates on the data of runs. This module has the command line and the connectors together. */
@Tag("long")
class RunOperationsTest {

    private static final List<String> PORTS =
            RunOptions.FREE_PORTS.stream().map(port -> "--override=" + port).toList();
    private static final String QUICK = "--override=connect.plugin.discovery=service_load";

    @TempDir
    Path folder;

    private String out = "";

    @AfterEach
    void resetLogs() {
        Logs.toStandardError();
    }

    private String millrace(int status, Stream<String> arguments) {
        var printed = new StringWriter();
        var err = new StringWriter();
        int actual =
                new Millrace(new PrintWriter(printed), new PrintWriter(err)).execute(arguments.toArray(String[]::new));
        out = printed.toString();
        assertThat(actual).as("%s%s", err, out).isEqualTo(status);
        return err + out;
    }

    private String onShop(int status, String command, String... more) {
        return millrace(
                status,
                Stream.of(
                                List.of(
                                        command,
                                        folder.resolve("shop").toString(),
                                        "--data=" + folder.resolve("data/shop"),
                                        QUICK),
                                PORTS,
                                List.of(more))
                        .flatMap(List::stream));
    }

    private Process start(String... arguments) throws IOException {
        return ProcessStarts.start(new ProcessBuilder(ChildProcess.java(Main.class, arguments))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(arguments[0]).toFile()));
    }

    @Test
    void a_copy_ends_with_its_verification_and_repairs_on_request() throws Exception {
        Shop shop = Shop.create(folder, "shop", false);
        List<String> copy = List.of(
                "copy", folder + "/source.db", folder + "/target.db", "--data=" + folder.resolve("data"), "--verify");
        shop.execute(
                "target.db",
                "CREATE TABLE customers (id int PRIMARY KEY, name text); INSERT INTO customers VALUES (4711, 'Eve')");

        millrace(1, Stream.concat(copy.stream(), Stream.of("--output=json")));
        JsonNode report = new ObjectMapper().readTree(out);
        assertThat(report.path("failed").asBoolean()).isTrue();
        assertThat(report.at("/verification/rows").toString()).contains("4711");

        millrace(0, Stream.concat(copy.stream(), Stream.of("--repair", "--yes")));
        assertThat(shop.column("customers", "name")).containsExactly("Ada");
    }

    @Test
    void a_run_that_follows_is_operated_while_it_lives_and_afterwards() throws Exception {
        Shop shop = Shop.create(folder.resolve("shop"), "shop", true);
        assertThat(onShop(1, "verify"))
                .startsWith("millrace: no data of a run of shop")
                .hasLineCount(1);
        assertThat(folder.resolve("data")).doesNotExist();

        Process run = start("run", "shop", QUICK, PORTS.get(0), PORTS.get(1));
        try {
            shop.awaitLoad("shop");
            assertThat(onShop(0, "verify")).contains("the run at http://127.0.0.1:");
            assertThat(start("recompute", "shop", "--yes").waitFor()).isEqualTo(2);
            assertThat(folder.resolve("recompute")).content().contains("write ./shop for the run, or add --url");
        } finally {
            run.destroy();
            run.waitFor();
        }

        shop.execute("source.db", "INSERT INTO customers VALUES (4711, 'Bob')");
        assertThat(onShop(1, "verify", "report")).contains("4711");
        assertThat(shop.column("customers", "name")).containsExactly("Ada");

        shop.edit("Pick.java", "nothing", "jam");
        assertThat(onShop(1, "verify")).contains("differs from its last run in pick");
        assertThat(onShop(0, "recompute", "pick", "--yes"))
                .contains("pick: 2 records processed")
                .doesNotContain("continues after");
        assertThat(shop.column("shop_picked", "item")).containsExactly("tea");

        Path export = Files.writeString(folder.resolve("data/shop/export.csv"), "id");
        assertThat(onShop(2, "delete")).contains("add --purge");
        onShop(0, "delete", "--purge", "--yes");
        assertThat(export.getParent().toFile().list()).containsExactly("export.csv");
    }
}
