package dev.millrace.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.cli.command.pipeline.PreviewCommand;
import java.io.PrintWriter;
import java.io.Writer;
import org.apache.commons.cli.DefaultParser;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DryRunOptionsTest {

    @ParameterizedTest
    @CsvSource({
        "schema.registry.url=http://other:8081, http://other:8081",
        "connect.schema.registry.url=http://other:8081, http://other:8081",
        "http.listeners=http://:8085, http://127.0.0.1:8085"
    })
    void converters_get_the_schema_registry_of_the_servers_settings(String setting, String url) throws Exception {
        var line = new DefaultParser().parse(new PreviewCommand().options(), new String[] {"--override", setting});
        var out = new PrintWriter(Writer.nullWriter());

        assertThat(DryRunOptions.worker(new Invocation(line, out, out)).schemaRegistryUrl())
                .isEqualTo(url);
    }
}
