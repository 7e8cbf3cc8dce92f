package dev.millrace.cli.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.cli.plugin.LocalPlugins;
import dev.millrace.cli.starter.GeneratedPipeline.Input;
import dev.millrace.cli.starter.GeneratedPipeline.Output;
import dev.millrace.pipeline.declaration.DeclaredConnector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GeneratedPipelineTest {

    @TempDir
    Path folder;

    @BeforeEach
    void createInputs() throws IOException {
        Files.createFile(folder.resolve("orders.csv"));
        Files.createFile(folder.resolve("shop.db"));
    }

    private GeneratedPipeline copy(String from, String to, List<String> tables, String where, boolean follow) {
        return new GeneratedPipeline(
                new Input(
                        Location.of(from, folder, LocalPlugins.ends(List.of())),
                        new GeneratedPipeline.Choices(null, Map.of()),
                        tables,
                        List.of(),
                        where,
                        follow,
                        null,
                        false,
                        null),
                new Output(
                        Location.of(to, folder, LocalPlugins.ends(List.of())),
                        new GeneratedPipeline.Choices(null, Map.of()),
                        null,
                        null));
    }

    private GeneratedPipeline copy(String from, String to) {
        return copy(from, to, List.of(), null, false);
    }

    private static List<Map<String, String>> configs(GeneratedPipeline pipeline) throws IOException {
        try (var file = new TemporaryPipeline(pipeline, "FROM")) {
            return file.plan(LocalPlugins.ends(List.of())).connectors().stream()
                    .map(DeclaredConnector::config)
                    .toList();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"${a}", "$${a}", "${a:-b}", "it's \"x\": #1", "null", "a\\b\n- c", "[é] *x &y"})
    void arguments_stay_text(String text) throws IOException {
        Path file = Files.createFile(folder.resolve(text + ".csv"));
        Map<String, String> source =
                configs(copy(text + ".csv", "x.db", List.of(), text, false)).get(0);
        assertThat(source).containsEntry("input.path", file.toString()).containsValue(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql://db/shop?user=etl&password=se$ame1&ssl=true",
                "jdbc:h2:tcp://db/shop;USER=etl;PASSWORD=se$ame1",
                "https://etl:se$ame1@search:9200"
            })
    void a_password_is_a_variable(String url) throws IOException {
        GeneratedPipeline pipeline = copy("orders.csv", url);
        assertThat(pipeline.yaml()).contains("${to.password}").doesNotContain("se$ame1");
        assertThat(configs(pipeline).get(1)).containsEntry("connection.url", url);
        assertThat(copy("orders.csv", url.replace("se$ame1", "changed1")).name())
                .isEqualTo(pipeline.name());
    }

    @Test
    void an_unknown_store_gets_no_advice_that_needs_a_pipeline_file() {
        assertThatThrownBy(() -> configs(copy("gs://bucket/a", "a.db"))).hasMessageEndingWith("write s3://BUCKET/PATH");
    }

    @Test
    void copies_of_other_rows_or_to_another_place_have_other_names() {
        assertThat(List.of(
                        copy("shop.db", "a.db"),
                        copy("shop.db", "b.db"),
                        copy("orders.csv", "a.db"),
                        copy("shop.db", "a.db", List.of("orders"), null, false),
                        copy("shop.db", "a.db", List.of(), "value.id > 1", false)))
                .extracting(GeneratedPipeline::name)
                .doesNotHaveDuplicates();
    }

    @Test
    void the_same_copy_in_other_words_has_the_same_name() {
        assertThat(copy("./x/../shop.db", "jdbc:sqlite:a.db", List.of(), null, true)
                        .name())
                .isEqualTo(copy("jdbc:sqlite:shop.db", "a.db").name());
    }

    @ParameterizedTest
    @CsvSource({
        "orders.csv.gz, orders",
        "Año 2024.TSV, Ano_2024",
        "in/orders-*.csv, orders",
        "in/*.csv, in",
        "注文.csv, data"
    })
    void a_source_is_named_after_its_files(String path, String name) {
        assertThat(Location.of(path, folder, LocalPlugins.ends(List.of())).sourceName())
                .isEqualTo(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"shops.db", "jdbc:sqlite:shops.db", "jdbc:h2:./shops", "order.csv"})
    void a_missing_input_is_refused(String from) {
        assertThatThrownBy(() -> copy(from, "a.db")).hasMessageEndingWith("does not exist: check the path");
    }

    @ParameterizedTest
    @CsvSource({
        "a.mv.db, jdbc:h2:file:HERE/a",
        "jdbc:h2:./a;MODE=MySQL, jdbc:h2:HERE/a;MODE=MySQL",
        "jdbc:h2:nio:a, jdbc:h2:nio:HERE/a",
        "jdbc:h2:file:~/a, jdbc:h2:file:~/a",
        "jdbc:h2:mem:a, jdbc:h2:mem:a",
        "jdbc:sqlite:12:00.db?busy_timeout=1, jdbc:sqlite:HERE/12:00.db?busy_timeout=1",
        "jdbc:sqlite:file:a.db?mode=ro, jdbc:sqlite:file:HERE/a.db?mode=ro",
        "jdbc:sqlite::memory:, jdbc:sqlite::memory:"
    })
    void the_file_of_a_database_is_relative_to_the_working_folder(String argument, String url) {
        assertThat(Location.of(argument, folder, LocalPlugins.ends(List.of())).value())
                .isEqualTo(url.replace("HERE", folder.toString()));
    }

    @Test
    void a_mistake_names_the_argument() {
        assertThatThrownBy(() -> configs(copy("orders.csv", "a.db", List.of("orders"), null, false)))
                .hasMessage("--tables: the type csv does not take it: remove it");
        assertThatThrownBy(() -> configs(copy("shop.db", "shop.db")))
                .hasMessageStartingWith("TO: the sink would write to the input of FROM")
                .hasMessageContaining("--table ");
    }
}
