package dev.millrace.connect.worker.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.builtin.AllConnectorClientConfigOverridePolicy;
import dev.millrace.connect.doubles.CountingSourceConnector;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.worker.answer.ConnectorType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows credentials from a worker's and a connector's settings to those of the clients. No client is created. */
class ClientLayersTest {

    private static final String HOME = "127.0.0.1:1,127.0.0.1:2";
    private static final String ELSEWHERE = "127.0.0.1:3";
    private static final Map<String, String> CREDENTIALS = Map.of(
            "sasl.jaas.config", "worker",
            "ssl.keystore.location", "worker.p12",
            "ssl.keystore.password", "worker",
            "ssl.key.password", "worker",
            "sasl.oauthbearer.client.credentials.client.id", "worker",
            "oauth.client.secret", "worker");

    private final Map<String, String> worker = new HashMap<>(CREDENTIALS);
    private final Map<String, String> connector = new HashMap<>();
    private final Clients.Owner owner =
            new Clients.Owner(new TaskId("numbers", 0), ConnectorType.SOURCE, CountingSourceConnector.class, connector);

    ClientLayersTest() {
        worker.putAll(
                Map.of("bootstrap.servers", HOME, "security.protocol", "SASL_SSL", "ssl.truststore.password", "trust"));
    }

    private Clients clients() {
        return new Clients(WorkerConfig.of(worker), new AllConnectorClientConfigOverridePolicy());
    }

    private List<Map<String, Object>> connectorClients() {
        Clients clients = clients();
        return List.of(
                clients.sourceProducerSettings(owner),
                clients.transactionalProducerSettings(owner, 1),
                clients.deadLetterProducerSettings(owner),
                clients.sinkConsumerSettings(owner),
                clients.deadLetterConsumerSettings(owner),
                clients.offsetConsumerSettings(owner),
                clients.adminSettings(owner),
                clients.targetAdminSettings(owner));
    }

    private static void setForAll(Map<String, String> settings, String name, String value) {
        List.of("producer.", "consumer.", "admin.").forEach(client -> settings.put(client + name, value));
    }

    private void assertGoElsewhereWithoutCredentials(List<Map<String, Object>> clients) {
        assertThat(clients)
                .allSatisfy(client -> assertThat(client)
                        .containsEntry("bootstrap.servers", ELSEWHERE)
                        .doesNotContainKeys(CREDENTIALS.keySet().toArray(String[]::new))
                        .containsEntry("security.protocol", "SSL")
                        .containsEntry("ssl.truststore.password", "trust"));
    }

    @ParameterizedTest
    @ValueSource(strings = {HOME, "127.0.0.1:2, 127.0.0.1:1", "SASL_SSL://127.0.0.1:2"})
    void clients_for_the_workers_address_inherit_its_login(String address) {
        setForAll(connector, "override.bootstrap.servers", address);

        assertThat(connectorClients())
                .allSatisfy(client -> assertThat(client)
                        .containsAllEntriesOf(CREDENTIALS)
                        .containsEntry("security.protocol", "SASL_SSL"));
    }

    @Test
    void an_address_of_a_connector_gets_no_credentials_of_the_worker() {
        setForAll(worker, "sasl.jaas.config", "tasks");
        setForAll(connector, "override.bootstrap.servers", ELSEWHERE);

        assertGoElsewhereWithoutCredentials(connectorClients());
    }

    @Test
    void an_address_behind_a_prefix_gets_no_credentials_of_the_worker() {
        setForAll(worker, "bootstrap.servers", ELSEWHERE);

        assertGoElsewhereWithoutCredentials(connectorClients());
    }

    @Test
    void one_further_broker_makes_another_address() {
        connector.put("producer.override.bootstrap.servers", HOME + "," + ELSEWHERE);

        assertThat(clients().sourceProducerSettings(owner)).doesNotContainKey("sasl.jaas.config");
    }

    @Test
    void clients_that_follow_the_producer_leave_their_credentials_behind() {
        setForAll(worker, "sasl.jaas.config", "tasks");
        connector.put("producer.override.bootstrap.servers", ELSEWHERE);
        Clients clients = clients();

        assertGoElsewhereWithoutCredentials(List.of(
                clients.targetAdminSettings(owner),
                clients.offsetConsumerSettings(owner),
                clients.deadLetterConsumerSettings(owner)));
    }

    @Test
    void another_address_gets_its_own_login_with_the_workers_protocol() {
        setForAll(connector, "override.bootstrap.servers", ELSEWHERE);
        setForAll(connector, "override.sasl.jaas.config", "connector");

        assertThat(connectorClients())
                .allSatisfy(client -> assertThat(client)
                        .containsEntry("sasl.jaas.config", "connector")
                        .containsEntry("security.protocol", "SASL_SSL")
                        .doesNotContainKey("ssl.keystore.location"));
    }

    @Test
    void the_login_of_a_producer_does_not_follow_an_admin_to_a_third_address() {
        connector.putAll(Map.of(
                "producer.override.bootstrap.servers", "127.0.0.1:4",
                "producer.override.sasl.jaas.config", "connector",
                "admin.override.bootstrap.servers", ELSEWHERE));

        assertGoElsewhereWithoutCredentials(List.of(clients().targetAdminSettings(owner)));
    }

    @Test
    void the_storage_admin_ignores_the_settings_for_connectors() {
        worker.putAll(Map.of("admin.bootstrap.servers", ELSEWHERE, "admin.sasl.jaas.config", "tasks"));

        assertThat(clients().storageAdminSettings())
                .containsEntry("bootstrap.servers", HOME)
                .containsAllEntriesOf(CREDENTIALS);
    }
}
