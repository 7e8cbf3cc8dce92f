package dev.millrace.pipeline.plan;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.pipeline.Bundled;
import dev.millrace.pipeline.declaration.Declaration;
import dev.millrace.pipeline.declaration.DeclarationReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartAfterCheckTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "orders | the pipeline has no source 'orders' on its workers: name one of [shop-customers, shop-orders]",
                "shop-report | the pipeline has no source 'shop-report'",
                "shop-orders | shop-customers would wait for itself: remove shop-orders"
            })
    void refuses(String awaited, String message, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("pipeline.yaml"), """
                name: shop
                sources:
                  customers: {path: customers.csv, config: {start.after: %s}}
                  orders: {path: orders.csv, config: {start.after: shop-customers}}
                sinks:
                  report: {url: "jdbc:sqlite:report.db"}
                """.formatted(awaited));
        Declaration declaration = new DeclarationReader(List.of(), Map.of(), Map.of()).read(file);

        assertThatThrownBy(() -> Planner.plan(declaration, Bundled.ENDS))
                .hasMessageStartingWith(file + ":3: start.after: " + message);
    }
}
