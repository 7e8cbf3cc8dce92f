package dev.millrace.cli.starter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.cli.plugin.LocalPlugins;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArgumentWordsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            p.yaml:4: warning: sources.source.cursor: is late | warning: --cursor: is late
            p.yaml:4: sources.source.config.batch.size: is 0 | --from-config batch.size: is 0
            task target-0 failed: sinks.target.url: can't connect | TO: can't connect
            set sinks.target.config: {auto.create: true, db.timezone: ...} | set --to-config auto.create=true --to-config db.timezone=...
            set sources.source.config: {'field.a b.type': 'decimal(2)'} | set --from-config 'field.a b.type'='decimal(2)'
            use --fresh (after apply: millrace offsets reset p-a) | use --fresh
            can't read sources.csv for this table: gone | can't read sources.csv for this table: gone
            """)
    void names_arguments_and_options(String message, String worded) {
        var input = new GeneratedPipeline.Input(
                Location.of("jdbc:h2:mem:a", Path.of(""), LocalPlugins.ends(List.of())),
                GeneratedPipeline.Choices.NONE,
                List.of(),
                List.of(),
                null,
                false,
                null,
                false,
                null);

        assertThat(new ArgumentWords(Path.of("p.yaml"), new GeneratedPipeline(input, null), "FROM").apply(message))
                .isEqualTo(worded);
    }
}
