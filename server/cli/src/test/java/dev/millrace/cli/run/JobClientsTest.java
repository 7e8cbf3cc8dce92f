package dev.millrace.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.cli.access.BrokerAccess;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JobClientsTest {

    private static final BrokerAccess CLUSTER = BrokerAccess.of("a:1,b:1")
            .with(Map.of("sasl.mechanism", "PLAIN", "sasl.jaas.config", "ours", "vault.role", "r", "group.id", "g"));

    @Test
    void gives_a_job_the_settings_that_it_does_not_have() {
        assertThat(JobClients.settings(CLUSTER, Map.of("bootstrap.servers", "b:1", "sasl.jaas.config", "its own")))
                .containsOnlyKeys("sasl.mechanism", "admin.vault.role", "consumer.vault.role", "producer.vault.role");
    }

    @Test
    void refuses_a_job_whose_own_login_is_for_another_address() {
        Map<String, String> job = Map.of("bootstrap.servers", "other:1", "producer.sasl.jaas.config", "its own");

        assertThatThrownBy(() -> JobClients.requireNoForeignLogin("sums", CLUSTER, job))
                .hasMessageStartingWith("job sums has a login for other:1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "producer.", "admin.", "restore.consumer."})
    void gives_none_to_a_job_with_another_address(String prefix) {
        assertThat(JobClients.settings(CLUSTER, Map.of(prefix + "bootstrap.servers", "a:1,other:1")))
                .isEmpty();
    }
}
