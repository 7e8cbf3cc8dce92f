package dev.millrace.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.cli.main.Millrace;
import dev.millrace.cli.plugin.LocalPlugins;
import dev.millrace.cli.starter.Location;
import dev.millrace.connect.plugin.Ends;
import dev.millrace.rows.contract.end.ConnectorEnd;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A plugin in a folder brings a type, a URL scheme, a file suffix and a key that nothing else knows. */
class PluginEndTest {

    @TempDir
    static Path plugin;

    @TempDir
    Path folder;

    @BeforeAll
    static void install() throws IOException {
        for (Class<?> type : SheetSource.class.getNestMembers()) {
            String file = type.getName().replace('.', '/') + ".class";
            Files.createDirectories(plugin.resolve(file).getParent());
            try (InputStream bytes = type.getResourceAsStream("/" + file)) {
                Files.copy(bytes, plugin.resolve(file));
            }
        }
        Path services = Files.createDirectories(plugin.resolve("META-INF/services"));
        Files.writeString(services.resolve(ConnectorEnd.class.getName()), SheetSource.SheetEnd.class.getName());
    }

    @ParameterizedTest
    @ValueSource(strings = {"path: a.xlsx", "url: 'sheets://a'", "path: a.dat, type: sheet"})
    void its_end_translates_an_entry_and_learns_what_the_sink_can_take(String location) throws IOException {
        assertThat(explain(0, location + ", range: B7"))
                .contains(SheetSource.class.getName(), "cells: B7", "topics: budget")
                .containsPattern("real.dates: .?true");
    }

    @Test
    void its_key_is_suggested_and_is_refused_for_other_types() throws IOException {
        assertThat(explain(1, "path: a.xlsx, rnge: B7")).contains("'sources.budget.rnge' (did you mean 'range'?)");
        assertThat(explain(1, "path: a.csv, range: B7")).contains("budget.range: the type csv does not take it");
    }

    @Test
    void commands_take_its_files_and_urls_as_data() throws IOException {
        for (Object data : List.of(Files.createFile(folder.resolve("a.xlsx")), "sheets://a")) {
            assertThat(run(0, "preview", data, "json")).contains('"' + data.toString() + '"');
        }
    }

    @Test
    void its_keys_may_be_maps_and_pauses() throws IOException {
        assertThat(explain(0, "path: a.xlsx, names: {A: id, B: sum}, follow: true, every: 2s"))
                .contains("names: A=id,B=sum", "pause: 2000");
        assertThat(explain(1, "path: a.xlsx, every: 2s")).contains("every: is the pause of a source that follows");
    }

    @Test
    void its_files_have_several_tables_as_databases_do() {
        Ends ends = LocalPlugins.ends(List.of(plugin.toString()));

        assertThat(Location.of("a.xlsx", folder, ends).isOneFile()).isFalse();
        assertThat(Location.of("a.csv", folder, ends).isOneFile()).isTrue();
    }

    private String explain(int status, String source) throws IOException {
        String yaml = "name: p\nsources: {budget: {" + source + "}}\nsinks: {out: {url: 'jdbc:h2:mem:a'}}";
        return run(status, "explain", Files.writeString(folder.resolve("pipeline.yaml"), yaml), "text");
    }

    private static String run(int status, String command, Object argument, String output) {
        var out = new StringWriter();
        int ended = new Millrace(new PrintWriter(out), new PrintWriter(out))
                .execute(command, argument.toString(), "--plugin-path=" + plugin, "--output=" + output);
        assertThat(ended).as(out.toString()).isEqualTo(status);
        return out.toString();
    }
}
