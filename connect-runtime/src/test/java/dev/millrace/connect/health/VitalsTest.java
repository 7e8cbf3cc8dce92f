package dev.millrace.connect.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.health.Symptoms.Standstill;
import dev.millrace.rows.contract.Contact;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.Gauge;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;
import org.junit.jupiter.api.Test;

class VitalsTest {

    private final Vitals vitals = new Vitals();

    @Test
    void a_wait_lasts_while_its_mark_stands_still() {
        var answers = new AtomicLong();
        vitals.watch("silence", answers::get);
        vitals.standstill(100);
        assertThat(vitals.standstill(900)).isEqualTo(new Standstill("silence", 100));

        answers.incrementAndGet();
        assertThat(vitals.standstill(1_000).sinceMs()).isEqualTo(1_000);

        answers.set(Vitals.NOT_WAITING);
        vitals.standstill(2_000);
        assertThat(vitals.standstill(9_000).sinceMs()).isEqualTo(9_000);
    }

    @Test
    void a_plugin_tells_of_its_outage_and_its_wait_in_metrics() {
        var metrics = new HealthMetrics(new PluginMetricsImpl(new Metrics(), Map.of()), vitals);
        MetricName outage = metrics.metricName("outage", "", new LinkedHashMap<>());
        metrics.addMetric(outage, (Gauge<String>) (config, nowMs) -> "down");
        metrics.addMetric(
                metrics.metricName("waiting-ms", "", new LinkedHashMap<>()), (Gauge<Long>) (config, nowMs) -> 300L);

        assertThat(vitals.doesLongWork()).isFalse();
        metrics.addMetric(
                metrics.metricName("long-work", "", new LinkedHashMap<>()), (Gauge<Integer>) (config, nowMs) -> 1);

        assertThat(vitals.doesLongWork()).isTrue();
        assertThat(vitals.outage()).hasToString("down");
        assertThat(vitals.standstill(1_000).sinceMs()).isEqualTo(700);

        metrics.removeMetric(outage);
        assertThat(vitals.outage()).isNull();
    }

    @Test
    void a_plugin_tells_of_its_outage_through_the_contract_until_it_is_replaced() {
        var contact = new Contact();
        vitals.observe((Contact.Owner) () -> contact);
        contact.onRetry(this, "down");
        assertThat(vitals.outage()).hasToString("down");

        vitals.observe(null);

        assertThat(vitals.outage()).isNull();
    }
}
