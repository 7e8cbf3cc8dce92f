package dev.millrace.pipeline.plan.shortform;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.pipeline.Bundled;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.declaration.PipelineFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DatabasesTest {

    @TempDir
    Path folder;

    private Map<String, Map<String, String>> expand(String source, String sink) throws IOException {
        String yaml = "name: p\nsources: {shop: {" + source + "}}\nsinks: {copy: {" + sink + "}}\n";
        return Expansion.of(folder, yaml.replace("DB", "jdbc:postgresql://db/shop"))
                .connectors();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            url: 'DB'                                     |
            url: 'DB', tables: [a, 'b*']                  | a,b*
            url: 'DB?currentSchema=s'                     | s.*
            url: 'DB?currentSchema=s', tables: [a, t.b]   | s.a,t.b
            """)
    void a_source_reads_the_schema_of_its_url(String source, String patterns) throws IOException {
        assertThat(expand(source, "url: 'jdbc:h2:a'").get("p-shop").get("table.patterns"))
                .isEqualTo(patterns);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            url: 'DB'                | url: 'DB2'                                           |
            url: 'DB'                | url: 'DB?currentSchema=old'                          | old\\..*
            url: 'DB'                | url: 'DB', config: {table.name.format: 'c_$${topic}'} | c_.*
            url: 'DB'                | url: 'DB', from: [shop.a], table: b                  | b
            url: 'DB', tables: [s.a] | url: 'DB', table: b                                  |
            """)
    void a_source_leaves_out_the_tables_that_a_sink_writes_to_its_database(String source, String sink, String excluded)
            throws IOException {
        assertThat(expand(source, sink).get("p-shop").get("table.exclude.list")).isEqualTo(excluded);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
        url: 'jdbc:sqlite:a'                      | url: 'jdbc:sqlite:b'             | true | true | true
        url: 'jdbc:sqlite:a', where: value.paid   | url: 'jdbc:sqlite:b'             | true |      | true
        url: 'jdbc:sqlite:a'                      | url: 'DB'                        | true |      |
        url: 'DB'                                 | url: 'jdbc:sqlite:b'             | true |      |
        url: 'DB', select: {a: '1'}               | url: 'jdbc:sqlite:b'             |      |      |
        url: 'DB'                                 | url: 'DB2', select: {a: '1'}     |      |      |
        url: 'DB'                                 | path: out                        | true |      |
            url: 'DB'                                 | url: 'http://search:9200'        | true |      |
            url: 'DB'                                 | path: out, select: {a: '1'}      |      |      |
        """)
    void only_a_plain_copy_has_definitions_and_only_one_in_sqlite_mixes_types(
            String source, String sink, String defines, String readsMixed, String writesMixed) throws IOException {
        Map<String, Map<String, String>> connectors = expand(source, sink);

        assertThat(connectors.get("p-shop").get("table.definition.header")).isEqualTo(defines);
        assertThat(connectors.get("p-shop").get("mixed.types")).isEqualTo(readsMixed);
        assertThat(connectors.get("p-copy").get("mixed.types")).isEqualTo(writesMixed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"jobs: {join: {class: Join}}", "topics: {shop.lines: {}}"})
    void a_table_with_another_reader_gets_no_definition(String reader) throws IOException {
        String yaml = "name: p\nsources: {shop: {url: 'jdbc:h2:a'}}\nsinks: {copy: {url: 'jdbc:h2:b'}}\n" + reader;

        assertThat(Expansion.of(folder, yaml).connectors().get("p-shop")).doesNotContainKey("table.definition.header");
    }

    @ParameterizedTest
    @CsvSource({"a.db, true", "out/a.db, true", "data/a.db,", "data/p/a.db,"})
    void a_target_is_checked_unless_the_run_creates_its_folder(String file, String validates) throws IOException {
        String yaml = "name: p\nsources: {a: {path: a.csv}}\nsinks: {copy: {url: 'jdbc:sqlite:" + file + "'}}";
        Path typed = Files.writeString(folder.resolve(PipelineFile.NAME), yaml);
        Pipeline pipeline = PipelineFile.read(typed, List.of())
                .resolve(Map.of(), Map.of("pipeline.dir", "/p", "data.dir", "/p/data/p"));

        assertThat(ShortForm.expand(pipeline, Bundled.ENDS, Map.of())
                        .connectors()
                        .get("p-copy")
                        .get("connection.validate"))
                .isEqualTo(validates);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
        url: 'DB', cursor: at  | url: 'jdbc:sqlite:b'                          | true
        url: 'DB', follow: true | url: 'jdbc:sqlite:b'                         | true
        url: 'DB', cursor: at  | url: 'jdbc:sqlite:b', config: {pk.mode: none} |
        url: 'DB', cursor: at  | path: out                                     |
        """)
    void a_source_repeats_rows_only_if_its_sinks_replace_them(String source, String sink, String repeats)
            throws IOException {
        assertThat(expand(source, sink).get("p-shop").get("repeat.keyed.rows")).isEqualTo(repeats);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
        url: 'jdbc:postgresql://db/b' | exact_local_zero_null
        path: out, type: parquet      | exact_local_zero_null
        url: 'jdbc:mariadb://db/b'    | exact_local
        path: out, type: csv          | exact_local
        """)
    void zero_dates_become_null_only_for_targets_that_lack_them(String sink, String granularity) throws IOException {
        String yaml = "name: p\nsources: {shop: {url: 'jdbc:mysql://db/a'}}\nsinks: {copy: {" + sink + "}}";
        Path file = Files.writeString(folder.resolve(PipelineFile.NAME), yaml);
        Pipeline typed = PipelineFile.read(file, List.of()).resolve(Map.of(), Map.of("pipeline.dir", "/p"));

        assertThat(ShortForm.expand(typed, Bundled.ENDS, Map.of()).connectors().get("p-shop"))
                .containsEntry("timestamp.granularity", granularity);
    }
}
