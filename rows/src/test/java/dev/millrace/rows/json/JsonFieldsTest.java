package dev.millrace.rows.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JsonFieldsTest {
    private final JsonFields<String> fields = new JsonFields<>(Map.of("a", "known"), name -> "further");

    private List<String> read(String object) throws IOException {
        List<String> found = new ArrayList<>();
        try (JsonParser json = new JsonFactory().createParser(object.getBytes(UTF_8))) {
            json.nextToken();
            for (var member = fields.after(null, json); member != null; member = fields.after(member, json)) {
                found.add(member.name() + " " + member.field() + " " + json.getText());
            }
        }
        return found;
    }

    @Test
    void the_order_may_change_with_each_object() throws IOException {
        assertThat(read("{\"a\":1,\"b\":2}")).containsExactly("a known 1", "b further 2");
        assertThat(read("{\"b\":3,\"a\":4}")).containsExactly("b further 3", "a known 4");
        assertThat(read("{}")).isEmpty();
    }

    @Test
    void a_name_may_have_characters_beyond_16_bits() throws IOException {
        for (int round = 0; round < 2; round++) {
            assertThat(read("{\"😀\":1}")).containsExactly("😀 further 1");
        }
    }

    @Test
    void names_beyond_the_cache_are_still_read() throws IOException {
        for (int name = 0; name < 2_000; name++) {
            assertThat(read("{\"" + name + "\":1,\"a\":2}")).containsExactly(name + " further 1", "a known 2");
        }
    }
}
