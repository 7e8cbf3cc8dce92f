package dev.millrace.pipeline.plan.shortform;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
}
