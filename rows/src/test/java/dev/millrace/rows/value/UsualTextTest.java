package dev.millrace.rows.value;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.ValueException;
import java.math.BigDecimal;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UsualTextTest {

    private static final String CHARACTERS = "0123456789012345-+:.,TtZz /\u0663";

    @ParameterizedTest
    @ValueSource(strings = {"0", "-7", "12.50", "-0.001", "999999999999999999"})
    void agrees_with_big_decimal_on_a_number_and_its_mutations(String form) {
        assertThat(UsualText.number(form)).isEqualTo(new BigDecimal(form));
        for (String text : mutations(form)) {
            BigDecimal usual = UsualText.number(text);
            if (usual != null) {
                assertThat(usual).as("%s", text).isEqualTo(new BigDecimal(text));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"007", "-00.5", "-0", "-0.00"})
    void leaves_out_a_number_whose_value_lacks_a_zero_or_the_sign(String text) throws ValueException {
        assertThat(UsualText.number(text)).isNull();
        assertThat(Numbers.toDecimal(text)).isEqualTo(new BigDecimal(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2024-02-29",
                "0000-12-31 23:59:59",
                "1900-02-28T00:00:00.5",
                "2024-04-30 10:15:30.123456789Z",
                "2024-03-01 10:15:30.120-00:30",
                "2024-03-01T10:15:30+17"
            })
    void agrees_with_the_patterns_on_a_time_and_its_mutations(String form) throws ValueException {
        assertThat(UsualText.time(form)).isNotNull().isEqualTo(TimeText.parseAnyForm(form));
        for (String text : mutations(form)) {
            Temporal usual = UsualText.time(text);
            if (usual != null) {
                assertThat(usual).as("%s", text).isEqualTo(TimeText.parseAnyForm(text));
            }
        }
    }

    private static List<String> mutations(String form) {
        List<String> texts = new ArrayList<>();
        Random random = new Random(form.hashCode());
        for (int i = 0; i < 5_000; i++) {
            StringBuilder text = new StringBuilder(form);
            for (int changes = 1 + random.nextInt(2); changes > 0; changes--) {
                int start = random.nextInt(text.length() + 1);
                int character = random.nextInt(CHARACTERS.length());
                text.replace(
                        start,
                        start + Math.min(1, random.nextInt(4)),
                        CHARACTERS.substring(character, character + Math.min(1, random.nextInt(4))));
            }
            texts.add(text.toString());
        }
        return texts;
    }
}
