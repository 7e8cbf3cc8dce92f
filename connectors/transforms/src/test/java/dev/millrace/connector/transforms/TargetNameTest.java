package dev.millrace.connector.transforms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TargetNameTest {

    private final TargetName<SinkRecord> transform = new TargetName<>();

    @BeforeEach
    void configure() {
        transform.configure(Map.of("prefix.regex", "shop\\.|crm\\."));
    }

    private String target(String topic) {
        return transform
                .apply(new SinkRecord(topic, 0, null, null, null, "row", 0))
                .topic();
    }

    @Test
    void drops_the_prefix_and_writes_underscores() {
        assertThat(target("shop.order-lines")).isEqualTo("order_lines");
        assertThat(target("shop.order-lines")).isEqualTo("order_lines");
        assertThat(target("old.shop.sales")).isEqualTo("old_shop_sales");
    }

    @Test
    void refuses_each_record_of_a_second_topic_with_the_same_target() {
        target("shop.orders");

        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> target("crm.ORDERS"))
                    .isInstanceOf(DataException.class)
                    .hasMessageContaining("shop.orders and crm.ORDERS would both be written to ORDERS");
        }
        assertThat(target("shop.orders")).isEqualTo("orders");
    }
}
