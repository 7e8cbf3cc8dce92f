package dev.millrace.pipeline.plan.shortform;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonCopiesTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            url: 'jdbc:h2:a'                                      | ^^     | string
            path: out.jsonl                                       | ^^     |
            path: out.csv, where: 'has(value.a.b) && value.c > 1' | a,c    | string
            path: out.csv, where: 'a.b > 1.5 AND c = 1'           | a      | string
            path: out.csv, select: {n: 'size(value)'}             | *      | string
            path: out.csv, config: {nested.values: flatten}       | *      | string
            path: out.parquet                                     |        | string
            """)
    void only_the_fields_that_a_reader_looks_into_are_structs(String sink, String structs, String mixed)
            throws IOException {
        String yaml = "name: p\nsources: {in: {path: in.jsonl}}\nsinks: {out: {" + sink + "}}\n";
        Map<String, String> source = Expansion.of(folder, yaml).connectors().get("p-in");
        assertThat(source.get("json.struct.fields")).isEqualTo(structs);
        assertThat(source.get("json.mixed.values")).isEqualTo(mixed);
    }
}
