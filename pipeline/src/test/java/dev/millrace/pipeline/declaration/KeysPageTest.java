package dev.millrace.pipeline.declaration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.testing.GeneratedPage;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class KeysPageTest {

    @Test
    void the_page_of_keys_is_up_to_date() throws IOException {
        JsonNode schema = new ObjectMapper()
                .readTree(Path.of("../config/pipeline.schema.json").toFile());

        GeneratedPage.assertUpToDate(Path.of("../docs/pipelines/keys.md"), KeysPage.render(schema));
    }
}
