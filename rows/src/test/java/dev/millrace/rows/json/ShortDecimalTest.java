package dev.millrace.rows.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShortDecimalTest {

    private final JsonFactory factory = new JsonFactory();

    private JsonParser at(String number) throws IOException {
        JsonParser json = factory.createParser(number.getBytes(UTF_8));
        json.nextToken();
        return json;
    }

    @Test
    void has_the_scale_and_bytes_of_a_big_decimal() throws IOException {
        var random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            BigDecimal number = BigDecimal.valueOf(random.nextLong() >> random.nextInt(17, 64), random.nextInt(14));
            try (JsonParser json = at(number.toPlainString())) {
                assertThat(ShortDecimal.scale(json)).as("%s", number).isEqualTo(number.scale());
                assertThat(ShortDecimal.toBytes(ShortDecimal.unscaled(json)))
                        .as("%s", number)
                        .isEqualTo(number.unscaledValue().toByteArray());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1e5", "1.5E-3", "-1.5e+3", "0.123456789012345", "12345678901234567"})
    void leaves_out_other_numbers(String number) throws IOException {
        try (JsonParser json = at(number)) {
            assertThat(ShortDecimal.scale(json)).isEqualTo(ShortDecimal.NONE);
        }
    }
}
