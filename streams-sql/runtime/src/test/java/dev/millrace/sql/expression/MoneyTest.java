package dev.millrace.sql.expression;

import static dev.millrace.sql.expression.Expressions.call;
import static dev.millrace.sql.expression.Expressions.cast;
import static dev.millrace.sql.expression.Expressions.column;
import static dev.millrace.sql.expression.Expressions.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.sql.plan.Expression;
import java.math.BigDecimal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The locale C is compared with PostgreSQL in expressions.txt. */
class MoneyTest {

    private static final Expression PRICE = column("money");

    @ParameterizedTest
    @ValueSource(
            strings = {"-1.234,50 €", "-1\u202f234,50 €", "($1,234.50)", "CHF- 1’234.50", "kr. -1.234,50", "-£1,234.50"
            })
    void a_text_with_two_digits_after_its_point_has_its_amount_in_any_locale(String text) {
        assertThat(value(cast(PRICE, "numeric"), text)).isEqualTo(new BigDecimal("-1234.50"));
        assertThat(value(call("=", PRICE, "-1234.5"), text)).isEqualTo(true);
        assertThat(value(call("<", PRICE, "-2"), text)).isEqualTo(true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"￥1,234", "1.234 kr", "د.ك. 1,234.500", "￥12"})
    void any_other_text_makes_a_bad_row(String text) {
        assertThatThrownBy(() -> value(cast(PRICE, "numeric"), text)).hasMessageContaining("has no certain amount");
    }

    @Test
    void arithmetic_does_not_change_euros_to_dollars() {
        assertThatThrownBy(() -> value(call("*", PRICE, 2), "1,50 €"))
                .hasMessageContainingAll("is not written as $1,234.56", "cast it to numeric");
    }
}
