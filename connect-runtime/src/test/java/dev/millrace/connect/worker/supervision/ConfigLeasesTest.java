package dev.millrace.connect.worker.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.secret.ProvidedValues;
import dev.millrace.connect.worker.config.ExpiringProvider;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConfigLeasesTest {

    private long nowMs = 1_000_000;
    private final ConfigLeases leases = new ConfigLeases(
            new ProvidedValues(Map.of("vault", new ExpiringProvider()))::resolve, () -> Instant.ofEpochMilli(nowMs));

    private Map<String, String> resolve(Map<String, String> config) {
        return leases.resolve(
                new ConnectorPlan("rows", config, 1, TargetState.RUNNING, List.of(), 1, null, null, false), config);
    }

    @Test
    void end_with_the_value_that_expires_first() {
        assertThat(resolve(Map.of("user", "${vault:60000:user}", "password", "${vault:20000:password}")))
                .containsEntry("password", "secret");
        assertThat(leases.nextEndMs()).isEqualTo(1_020_000);

        nowMs = 1_019_999;
        assertThat(leases.takeEnded()).isEmpty();
        nowMs = 1_020_000;
        assertThat(leases.takeEnded()).containsExactly("rows");
        assertThat(leases.takeEnded()).isEmpty();
    }

    @Test
    void do_not_end_where_the_connector_wants_no_restart() {
        Map<String, String> config = new HashMap<>(Map.of("password", "${vault:20000:password}"));
        config.put("config.action.reload", "none");
        resolve(config);

        assertThat(leases.nextEndMs()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void do_not_end_for_values_that_are_valid_for_ever() {
        resolve(Map.of("password", "${vault:" + Long.MAX_VALUE + ":password}", "user", "me"));
        nowMs = Long.MAX_VALUE - 1;

        assertThat(leases.takeEnded()).isEmpty();
    }
}
