package dev.millrace.broker;

import static dev.millrace.broker.RunningCluster.eventually;
import static dev.millrace.broker.SaslSettings.client;
import static dev.millrace.broker.SaslSettings.jaas;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.broker.metrics.MetricSink;
import dev.millrace.testing.TestTokens;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Java clients log in to one broker. Its listener BRIEF has short sessions and no SCRAM-SHA-256. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SaslTest {

    private static final String PASSWORD = "correct horse";
    private static final Set<String> PRINCIPALS = ConcurrentHashMap.newKeySet();

    private Broker broker;
    private Admin admin;

    /** Notes the principals that it builds. */
    public static final class NotingBuilder extends DefaultKafkaPrincipalBuilder {
        public NotingBuilder() {
            super(null, null);
        }

        @Override
        public KafkaPrincipal build(AuthenticationContext context) {
            KafkaPrincipal principal = super.build(context);
            PRINCIPALS.add(context.listenerName() + " " + principal);
            return principal;
        }
    }

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        String users = jaas("PLAIN", "user_admin=\"%1$s\" user_PLAIN=\"%1$s\" user_slow=\"%1$s\"".formatted(PASSWORD));
        Map<String, String> settings = new HashMap<>();
        settings.put("log.dirs", folder.resolve("data").toString());
        settings.put("listeners", "MAIN://127.0.0.1:0,BRIEF://127.0.0.1:0");
        settings.put("listener.security.protocol.map", "MAIN:SASL_PLAINTEXT,BRIEF:SASL_PLAINTEXT");
        settings.put("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER");
        settings.put("sasl.oauthbearer.jwks.endpoint.url", TestTokens.TRUSTED.jwksUrl(folder));
        settings.put("sasl.oauthbearer.expected.issuer", TestTokens.ISSUER);
        settings.put("sasl.oauthbearer.expected.audience", TestTokens.AUDIENCE);
        settings.put("connection.failed.authentication.delay.ms", "0");
        settings.put("listener.name.main.plain.sasl.jaas.config", users);
        settings.put("listener.name.main.principal.builder.class", NotingBuilder.class.getName());
        settings.put("listener.name.brief.plain.sasl.jaas.config", users);
        settings.put("listener.name.brief.sasl.enabled.mechanisms", "PLAIN");
        settings.put("listener.name.brief.plain.connections.max.reauth.ms", "1300");
        BrokerConfig config = BrokerConfig.parse(settings);
        assertThat(config.notices()).isEmpty();
        broker = Broker.start(config);
        admin = Admin.create(at(0, client("PLAIN", "admin", PASSWORD)));
        addUser("SCRAM-SHA-256", "SCRAM-SHA-256");
        addUser("SCRAM-SHA-512", "SCRAM-SHA-512");
    }

    @AfterAll
    void stop() {
        admin.close();
        broker.close();
    }

    private void addUser(String user, String mechanism) throws Exception {
        ScramCredentialInfo info = new ScramCredentialInfo(ScramMechanism.fromMechanismName(mechanism), 4096);
        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(user, info, PASSWORD)))
                .all()
                .get();
    }

    private Map<String, Object> at(int listener, Map<String, Object> login) {
        Map<String, Object> all = new HashMap<>(login);
        all.put("bootstrap.servers", broker.bootstrapServers().split(",")[listener]);
        return all;
    }

    private void logIn(int listener, Map<String, Object> login) throws Exception {
        Admin client = Admin.create(at(listener, login));
        try {
            client.describeCluster().clusterId().get();
        } finally {
            client.close(Duration.ZERO);
        }
    }

    private KafkaProducer<String, String> producer(int listener, Map<String, Object> login) {
        return new KafkaProducer<>(at(listener, login), new StringSerializer(), new StringSerializer());
    }

    private void createTopic(String name) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
    }

    private double counted(String name, String listener) {
        double[] found = {Double.NaN};
        broker.reportMetrics(new MetricSink() {
            @Override
            public Family gauge(String family, String help, String... labelNames) {
                return (value, labels) -> {};
            }

            @Override
            public Family counter(String family, String help, String... labelNames) {
                return (value, labels) -> {
                    if (family.equals("kafka_server_socket_server_metrics_" + name + "_total")
                            && labels[0].equals(listener)) {
                        found[0] = value;
                    }
                };
            }

            @Override
            public HistogramFamily histogram(String family, String help, double[] bounds, String... labelNames) {
                return (buckets, sum, labels) -> {};
            }
        });
        return found[0];
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER"})
    void a_user_writes_and_reads_a_record_above_the_limit_of_logins(String mechanism) throws Exception {
        String secret = mechanism.equals("OAUTHBEARER") ? TestTokens.TRUSTED.token(mechanism) : PASSWORD;
        Map<String, Object> login = client(mechanism, mechanism, secret);
        String value = "x".repeat(600_000);
        double before = counted("successful_authentication", "MAIN");
        createTopic(mechanism);

        try (var producer = producer(0, login)) {
            producer.send(new ProducerRecord<>(mechanism, value)).get();
        }
        Map<String, Object> settings = at(0, login);
        settings.putAll(Map.of("auto.offset.reset", "earliest", "fetch.max.wait.ms", 20));
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(mechanism, 0)));
            assertThat(RunningCluster.poll(consumer, 1)).containsExactly(value);
        }

        assertThat(PRINCIPALS).contains("MAIN User:" + mechanism);
        assertThat(counted("successful_authentication", "MAIN")).isGreaterThan(before);
    }

    @ParameterizedTest
    @CsvSource({
        "PLAIN, Authentication failed: Invalid username or password",
        "SCRAM-SHA-512, Authentication failed during authentication due to invalid credentials with SASL mechanism SCRAM-SHA-512"
    })
    void an_unknown_user_and_a_wrong_password_get_the_same_error(String mechanism, String message) {
        double before = counted("failed_authentication", "MAIN");

        for (var login : List.of(client(mechanism, "unknown", PASSWORD), client(mechanism, mechanism, "wrong"))) {
            assertThatThrownBy(() -> logIn(0, login))
                    .cause()
                    .isInstanceOf(SaslAuthenticationException.class)
                    .hasMessage(message);
        }

        assertThat(counted("failed_authentication", "MAIN")).isGreaterThanOrEqualTo(before + 2);
    }

    @Test
    void a_deleted_user_can_not_log_in_again() throws Exception {
        addUser("leaving", "SCRAM-SHA-256");
        logIn(0, client("SCRAM-SHA-256", "leaving", PASSWORD));

        admin.alterUserScramCredentials(
                        List.of(new UserScramCredentialDeletion("leaving", ScramMechanism.SCRAM_SHA_256)))
                .all()
                .get();

        assertThatThrownBy(() -> logIn(0, client("SCRAM-SHA-256", "leaving", PASSWORD)))
                .hasCauseInstanceOf(SaslAuthenticationException.class);
    }

    Stream<String> badTokens() {
        return Stream.of(
                TestTokens.TRUSTED.expiredToken("intruder"),
                TestTokens.unsignedToken("intruder"),
                TestTokens.unsignedToken("intruder") + "AAAA",
                TestTokens.FOREIGN.token("intruder"),
                TestTokens.TRUSTED.token("intruder", "another service", Duration.ofHours(1)));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("badTokens")
    void an_expired_unsigned_or_foreign_token_is_refused(String token) {
        assertThatThrownBy(() -> logIn(0, client("OAUTHBEARER", "", token)))
                .cause()
                .isInstanceOf(SaslAuthenticationException.class)
                .hasMessage("{\"status\":\"invalid_token\"}");
        assertThat(PRINCIPALS).doesNotContain("MAIN User:intruder");
    }

    @Test
    void a_listener_offers_only_its_own_mechanisms() {
        assertThatThrownBy(() -> logIn(1, client("SCRAM-SHA-256", "SCRAM-SHA-256", PASSWORD)))
                .cause()
                .isInstanceOf(UnsupportedSaslMechanismException.class)
                .hasMessageEndingWith("enabled mechanisms are [PLAIN]");
    }

    @Test
    void a_client_renews_its_session() throws Exception {
        createTopic("renewed");

        try (var producer = producer(1, client("PLAIN", "PLAIN", PASSWORD))) {
            eventually(() -> {
                producer.send(new ProducerRecord<>("renewed", "before")).get();
                assertThat(counted("successful_reauthentication", "BRIEF")).isPositive();
            });
            producer.send(new ProducerRecord<>("renewed", "after")).get();
        }

        assertThat(counted("failed_reauthentication", "BRIEF")).isZero();
    }

    @Test
    void a_quota_throttles_only_its_user() throws Exception {
        createTopic("quota");
        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                        new ClientQuotaEntity(Map.of("user", "slow")),
                        List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1000.0)))))
                .all()
                .get();

        eventually(() -> assertThat(throttleMsOf("slow")).isPositive());
        assertThat(throttleMsOf("PLAIN")).isZero();
    }

    private double throttleMsOf(String user) throws Exception {
        KafkaProducer<String, String> producer = producer(0, client("PLAIN", user, PASSWORD));
        try {
            producer.send(new ProducerRecord<>("quota", "x".repeat(20_000))).get();
            return producer.metrics().entrySet().stream()
                    .filter(metric -> metric.getKey().name().equals("produce-throttle-time-max"))
                    .mapToDouble(metric -> (Double) metric.getValue().metricValue())
                    .sum();
        } finally {
            producer.close(Duration.ZERO);
        }
    }
}
