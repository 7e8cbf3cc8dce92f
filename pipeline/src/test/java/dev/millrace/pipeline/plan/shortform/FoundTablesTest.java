package dev.millrace.pipeline.plan.shortform;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.pipeline.Bundled;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FoundTablesTest {

    @Test
    void two_sources_with_one_table_clash_in_their_sink(@TempDir Path folder) throws IOException {
        Map<String, Map<String, String>> configs = Expansion.of(folder, """
                        name: p
                        sources: {a: {url: 'jdbc:h2:a'}, b: {url: 'jdbc:h2:b'}}
                        sinks: {copy: {url: 'jdbc:h2:c'}}""").connectors();

        assertThat(new FoundTables(Bundled.ENDS).clashes(configs, source -> List.of("a.orders", "b.items")))
                .isEmpty();
        assertThat(new FoundTables(Bundled.ENDS).clashes(configs, source -> List.of("a.orders", "b.orders")))
                .extracting(Diagnostic::message)
                .singleElement()
                .asString()
                .startsWith("the topics a.orders and b.orders would both be written to orders");
    }
}
