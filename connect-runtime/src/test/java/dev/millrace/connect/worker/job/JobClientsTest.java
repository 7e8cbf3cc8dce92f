package dev.millrace.connect.worker.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.worker.config.WorkerConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JobClientsTest {
    private static final JobClients.Policy ALL = (settings, client) -> List.of();

    private static final JobClients.Policy NONE = (settings, client) -> settings.keySet().stream()
            .map(name -> new ConfigValue(name, null, List.of(), List.of("refused")))
            .toList();

    private static final Map<String, String> FOREIGN_LOGIN =
            Map.of("job.config.bootstrap.servers", "other:1", "job.config.producer.sasl.jaas.config", "its own");

    private static JobClients clients(Map<String, String> further) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "bootstrap.servers", "a:1,b:1",
                "sasl.mechanism", "PLAIN",
                "sasl.jaas.config", "ours",
                "vault.role", "r",
                "group.id", "g"));
        settings.putAll(further);
        WorkerConfig worker = WorkerConfig.of(settings);
        return new JobClients(worker::storageClientSettings, worker::withPrefix);
    }

    @Test
    void a_job_gets_the_settings_that_it_does_not_have() {
        assertThat(clients(Map.of("consumer.sasl.jaas.config", "of connectors"))
                        .settings(Map.of("bootstrap.servers", "b:1", "sasl.jaas.config", "its own")))
                .containsOnlyKeys("sasl.mechanism", "admin.vault.role", "consumer.vault.role", "producer.vault.role");
    }

    @Test
    void a_job_logs_in_as_connectors_do_and_keeps_its_own_sizes() {
        assertThat(clients(Map.of("producer.sasl.jaas.config", "of connectors", "producer.batch.size", "1"))
                        .settings(Map.of()))
                .containsEntry("producer.sasl.jaas.config", "of connectors")
                .doesNotContainKey("producer.batch.size");
    }

    @Test
    void the_login_of_connectors_on_another_cluster_is_withheld() {
        assertThat(clients(Map.of("producer.bootstrap.servers", "other:1", "producer.sasl.jaas.config", "for other"))
                        .settings(Map.of()))
                .containsEntry("sasl.jaas.config", "ours")
                .doesNotContainValue("for other");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "producer.", "admin.", "restore.consumer."})
    void a_job_with_another_address_gets_no_settings(String prefix) {
        assertThat(clients(Map.of()).settings(Map.of(prefix + "bootstrap.servers", "a:1,other:1")))
                .isEmpty();
    }

    @Test
    void a_job_whose_own_login_is_for_another_address_is_refused() {
        assertThat(clients(Map.of()).refusals(FOREIGN_LOGIN, ALL).get("job.config.bootstrap.servers"))
                .startsWith("The job has a login for other:1");
    }

    @Test
    void a_check_without_a_cluster_accepts_any_address() {
        assertThat(clients(Map.of("bootstrap.servers", "127.0.0.1:0")).refusals(FOREIGN_LOGIN, ALL))
                .isEmpty();
    }

    @Test
    void the_override_policy_judges_the_client_settings_only() {
        Map<String, String> job = Map.of(
                "job.config.sasl.mechanism", "PLAIN",
                "job.config.restore.consumer.bootstrap.servers", "other:1",
                "job.config.producer.partitioner.class", "OfTheJob",
                "job.config.commit.interval.ms", "100",
                "job.settings.linger.ms", "1");

        assertThat(clients(Map.of()).refusals(job, NONE))
                .containsOnlyKeys(
                        "job.config.sasl.mechanism",
                        "job.config.restore.consumer.bootstrap.servers",
                        "job.config.producer.partitioner.class");
        assertThat(clients(Map.of()).refusals(job, ALL)).isEmpty();
    }

    @Test
    void a_malformed_value_is_refused_under_its_name() {
        assertThat(clients(Map.of()).refusals(Map.of("job.config.producer.linger.ms", "soon"), ALL))
                .containsOnlyKeys("job.config.producer.linger.ms");
    }
}
