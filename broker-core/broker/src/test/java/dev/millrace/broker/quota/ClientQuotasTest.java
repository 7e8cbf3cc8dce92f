package dev.millrace.broker.quota;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.quota.ClientQuotas.Kind;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Uses the default quota windows: 11 of one second each. */
class ClientQuotasTest {

    private static final String USER = "ann";

    private final ClientQuotas quotas = new ClientQuotas(11, 1);
    private final Map<ClientQuotaEntity, Map<String, Double>> set = new HashMap<>();

    private void set(Map<String, String> entity, String key, double quota) {
        set.computeIfAbsent(new ClientQuotaEntity(entity), unused -> new HashMap<>())
                .put(key, quota);
        quotas.set(Map.copyOf(set));
    }

    private int produce(String clientId, double bytes, long nowMs) {
        return quotas.use(Kind.PRODUCED_BYTES, USER, clientId, bytes, nowMs);
    }

    @Test
    void throttles_nothing_without_quotas() {
        assertThat(produce("c", 1e12, 0)).isZero();
    }

    @Nested
    class WithAByteRateOf100 {

        WithAByteRateOf100() {
            set(Map.of("client-id", "c"), "producer_byte_rate", 100);
        }

        @Test
        void allows_an_idle_client_the_bytes_of_ten_seconds_at_once() {
            assertThat(produce("c", 1000, 50_000)).isZero();
        }

        @Test
        void throttles_until_the_average_rate_is_within_the_quota() {
            // 3000 bytes in ten seconds are 300 per second; after 20 more seconds the rate has dropped to 100.
            assertThat(produce("c", 3000, 50_000)).isEqualTo(20_000);
        }

        @Test
        void forgets_use_older_than_all_windows() {
            produce("c", 3000, 50_000);

            assertThat(produce("c", 1000, 62_000)).isZero();
        }

        @Test
        void does_not_throttle_other_clients() {
            assertThat(produce("d", 1e6, 50_000)).isZero();
        }

        @Test
        void does_not_throttle_fetches() {
            assertThat(quotas.use(Kind.FETCHED_BYTES, USER, "c", 1e6, 50_000)).isZero();
        }
    }

    @Test
    void applies_the_most_specific_quota() {
        set(Map.of("client-id", "c"), "producer_byte_rate", 1);
        set(Map.of("user", "ann"), "producer_byte_rate", 2);
        set(Map.of("user", "ann", "client-id", "c"), "producer_byte_rate", 1000);

        assertThat(produce("c", 10_000, 0)).isZero();
        assertThat(produce("d", 10_000, 0)).isPositive();
    }

    @Test
    void shares_a_user_quota_among_its_clients() {
        set(Map.of("user", "ann"), "producer_byte_rate", 100);
        produce("c", 1000, 0);

        assertThat(produce("d", 1000, 0)).isPositive();
    }

    @Test
    void applies_a_default_quota_to_each_client_separately() {
        set(Collections.singletonMap("client-id", null), "producer_byte_rate", 100);
        produce("c", 1000, 0);

        assertThat(produce("d", 1000, 0)).isZero();
    }

    @Test
    void does_not_count_use_that_was_refused() {
        set(Map.of("client-id", "c"), "consumer_byte_rate", 100);

        assertThat(quotas.tryUse(Kind.FETCHED_BYTES, USER, "c", 3000, 0)).isPositive();
        assertThat(quotas.tryUse(Kind.FETCHED_BYTES, USER, "c", 1000, 0)).isZero();
    }

    @Test
    void throttles_request_time_for_at_most_one_window() {
        set(Map.of("client-id", "c"), "request_percentage", 0.001);

        assertThat(quotas.use(Kind.REQUEST_PERCENTAGE, USER, "c", 100, 0)).isEqualTo(1000);
    }

    @Nested
    class WithAMutationRateOf2 {

        WithAMutationRateOf2() {
            set(Map.of("client-id", "c"), "controller_mutation_rate", 2);
        }

        @Test
        void allows_one_burst_to_exceed_the_available_tokens() {
            assertThat(quotas.mutate(USER, "c", 30, true, 0)).isZero();
        }

        @Test
        void rejects_the_next_mutation_until_the_tokens_are_refilled() {
            quotas.mutate(USER, "c", 30, true, 0);

            // 22 tokens were available, so the bucket owes 8 and refills 2 per second.
            assertThat(quotas.mutate(USER, "c", 1, true, 0)).isEqualTo(4000);
            assertThat(quotas.mutate(USER, "c", 1, true, 4000)).isZero();
        }

        @Test
        void throttles_an_old_client_after_its_mutation() {
            assertThat(quotas.mutate(USER, "c", 30, false, 0)).isEqualTo(4000);
        }
    }
}
