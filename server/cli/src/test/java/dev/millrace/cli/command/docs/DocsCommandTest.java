package dev.millrace.cli.command.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.command.ErrorLine;
import dev.millrace.manual.Manual;
import dev.millrace.rows.contract.problem.HelpPage;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import dev.millrace.server.Main;
import dev.millrace.server.UserError;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.testing.ChildProcess;
import dev.millrace.testing.FreePorts;
import dev.millrace.testing.ProcessStarts;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DocsCommandTest {

    @TempDir
    Path folder;

    /** Runs a command in a process of its own, on a machine without a browser, and returns the lines of both outputs. */
    private List<String> millrace(int status, boolean terminal, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(ChildProcess.java(Main.class, arguments));
        command.addAll(1, List.of("-Dmillrace.home=../..", "-Dmillrace.terminal=" + terminal));
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(Map.of("BROWSER", "false", "MILLRACE_CACHE", folder.toString()));
        Process process = ProcessStarts.start(builder);
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(status);
        return output.lines().toList();
    }

    @Test
    void prints_the_address_of_a_search_and_leads_a_browser_there() throws Exception {
        List<String> lines = millrace(0, false, "docs", "dead", "\"letters\"", "--all");

        String search = "index.html?q=dead+%22letters%22+--all";
        assertThat(lines).contains(folder.resolve("manual").toUri() + search);
        assertThat(folder.resolve("manual/open.html")).content().contains("url=" + search + "\"");
        assertThat(folder.resolve("manual/index.html")).isNotEmptyFile();
    }

    @Test
    void an_error_leads_to_its_section_on_a_terminal_and_stays_one_line_elsewhere() throws Exception {
        String[] get = {"get", "--url", "http://127.0.0.1:" + FreePorts.next()};

        assertThat(millrace(1, true, get))
                .endsWith("Read more: millrace docs guide/troubleshooting#cant-connect-or-log-in");
        assertThat(millrace(1, false, get)).last().asString().startsWith("millrace: ");
    }

    @Test
    void each_page_that_a_problem_names_is_in_the_manual() {
        var manual = new Manual(Path.of("../.."));
        Map<String, byte[]> site = manual.site();

        assertThat(HelpPage.values()).allSatisfy(page -> {
            String[] address = manual.address(page.link().name()).orElseThrow().split("#", -1);
            assertThat(site.get(address[0]))
                    .asString(UTF_8)
                    .contains(address.length == 1 ? "<h1" : "id=\"" + address[1] + '"');
        });
    }

    @Test
    void the_page_of_an_error_comes_from_its_terms_and_causes_and_not_from_its_words() {
        SqlException typed = new SqlException(Text.of("f: ", HelpPage.SQL_QUERIES.advice())).at(2);
        String message = "line 2: " + typed.getMessage();

        assertThat(pages(new UserError(message, typed))).containsExactly("sql/queries");
        assertThat(pages(new UserError(message))).isEmpty();
        assertThat(pages(new UserError("no port", new BindException())))
                .containsExactly("guide/troubleshooting#cant-connect-or-log-in");
    }

    /** Returns the pages of an error that has travelled as JSON. */
    private static List<String> pages(Exception error) {
        JsonNode sent = new ObjectMapper().valueToTree(ErrorLine.problems(error).get(0));
        return RestClient.as(sent, Problem.class)
                .text()
                .all(Term.Kind.PAGE)
                .map(Term::name)
                .toList();
    }

    @Test
    void replaces_an_earlier_site() {
        SiteFolder.write(Map.of("guide/a.html", "old".getBytes(UTF_8)), folder);
        SiteFolder.write(Map.of("guide/a.html", "new".getBytes(UTF_8)), folder);

        assertThat(folder.resolve("guide/a.html")).hasContent("new");
    }

    @Test
    void leaves_other_files_and_folders_alone() throws Exception {
        Path own = Files.writeString(folder.resolve("index.html"), "mine");

        assertThat(List.of(folder, own, own.resolve("below")))
                .allSatisfy(target -> assertThatThrownBy(
                                () -> SiteFolder.write(Map.of("index.html", new byte[1]), target))
                        .isInstanceOf(UserError.class)
                        .hasMessageContainingAll(target.toString(), "--out"));
        assertThat(folder.toFile().list()).containsExactly("index.html");
        assertThat(own).hasContent("mine");
    }
}
