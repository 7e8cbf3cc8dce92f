package dev.millrace.broker.tls;

import static dev.millrace.testing.TestAuthority.FOREIGN;
import static dev.millrace.testing.TestAuthority.PASSWORD;
import static dev.millrace.testing.TestAuthority.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.millrace.testing.TestAuthority.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.network.ConnectionMode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ReloadingSslFactoryTest {

    private static final Identity NODE = TRUSTED.issue("CN=node");
    private static final Identity OTHER = FOREIGN.issue("CN=node");
    private static final String CERTIFICATE = "-----BEGIN CERTIFICATE";

    @TempDir
    static Path folder;

    private static Map<String, ?> typed(Map<String, String> settings) {
        return new AbstractConfig(BrokerSecurityConfigs.CONFIG_DEF, settings, false).values();
    }

    private static ReloadingSslFactory open(Map<String, String> settings) {
        return new ReloadingSslFactory("listener SSL", ConnectionMode.SERVER, typed(settings));
    }

    private static Map<String, String> pem(Path file) {
        return Map.of("ssl.keystore.type", "PEM", "ssl.keystore.location", file.toString());
    }

    private static Map<String, String> pem(String text) throws IOException {
        return pem(Files.writeString(Files.createTempFile(folder, "store", ".pem"), text));
    }

    private static Map<String, String> store(String type, Path file, String password) {
        return Map.of(
                "ssl.keystore.type", type, "ssl.keystore.location", file.toString(), "ssl.keystore.password", password);
    }

    private static Map<String, String> with(Map<String, String> settings, String name, Object value) {
        Map<String, String> all = new HashMap<>(settings);
        all.put(name, value.toString());
        return all;
    }

    private static String key(Identity identity) throws IOException {
        String pem = Files.readString(identity.pem());
        return pem.substring(0, pem.indexOf(CERTIFICATE));
    }

    private static String chain(Identity identity) throws IOException {
        return Files.readString(identity.pem()).substring(key(identity).length());
    }

    static Stream<Map<String, String>> formats() throws Exception {
        char[] password = PASSWORD.toCharArray();
        var protection = new KeyStore.PasswordProtection(password);
        KeyStore source = KeyStore.getInstance(NODE.keyStore().toFile(), password);
        KeyStore jks = KeyStore.getInstance("JKS");
        jks.load(null, null);
        jks.setEntry("node", source.getEntry(source.aliases().nextElement(), protection), protection);
        try (var out = Files.newOutputStream(folder.resolve("node.jks"))) {
            jks.store(out, password);
        }
        return Stream.of(
                pem(NODE.pem()),
                Map.of(
                        "ssl.keystore.type",
                        "PEM",
                        "ssl.keystore.key",
                        key(NODE),
                        "ssl.keystore.certificate.chain",
                        chain(NODE)),
                store("PKCS12", NODE.keyStore(), PASSWORD),
                store("JKS", folder.resolve("node.jks"), PASSWORD));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("formats")
    void reads_pem_files_inline_pem_pkcs12_and_jks(Map<String, String> settings) {
        try (ReloadingSslFactory factory = open(settings)) {
            assertThat(factory.expiry()).isAfter(Instant.now().plus(Duration.ofDays(360)));
        }
    }

    static Stream<Arguments> mistakes() throws IOException {
        Map<String, String> pkcs12 = store("PKCS12", NODE.keyStore(), PASSWORD);
        String whole = Files.readString(NODE.pem());
        return Stream.of(
                arguments("ssl.keystore.location is not set", Map.of()),
                arguments("gone.pem: there is no such file", pem(folder.resolve("gone.pem"))),
                arguments("there is no such file", with(pem(folder), "ssl.keystore.location", "a\0b")),
                arguments("expected a regular file", pem(folder)),
                arguments("ssl.keystore.password is wrong", store("PKCS12", NODE.keyStore(), "hunter2")),
                arguments("ssl.key.password is wrong", with(pkcs12, "ssl.key.password", "hunter2")),
                arguments(
                        "ssl.truststore.password is wrong",
                        with(
                                with(pem(NODE.pem()), "ssl.truststore.location", OTHER.keyStore()),
                                "ssl.truststore.password",
                                "hunter2")),
                arguments("set ssl.keystore.type=PEM", store("JKS", NODE.pem(), PASSWORD)),
                arguments("the file is not PEM", pem(NODE.keyStore())),
                arguments("the file has no private key", pem(chain(NODE))),
                arguments("the file ends within a certificate", pem(whole.substring(0, whole.length() - 100))),
                arguments("openssl pkcs8", pem(whole.replace("PRIVATE KEY", "EC PRIVATE KEY"))),
                arguments("the key is encrypted", pem(whole.replace("PRIVATE KEY", "ENCRYPTED PRIVATE KEY"))),
                arguments("does not belong to the certificate CN=node", pem(key(OTHER) + chain(NODE))),
                arguments(
                        "the certificate CN=node expired at",
                        pem(TRUSTED.issueExpired("CN=node").pem())),
                arguments("ROT13", with(pem(NODE.pem()), "ssl.cipher.suites", "ROT13")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mistakes")
    void refuses_bad_settings_in_one_line_without_a_secret(String message, Map<String, String> settings) {
        assertThatThrownBy(() -> open(settings))
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith("listener SSL: ")
                .hasMessageContaining(message)
                .hasMessageNotContainingAny("\n", "hunter2", PASSWORD, "Exception");
    }

    @Test
    void refuses_a_certificate_for_brokers_that_their_own_trust_store_would_refuse() {
        Map<String, String> settings = with(NODE.settings(), "ssl.keystore.location", OTHER.pem());

        assertThatThrownBy(() -> new ReloadingSslFactory("listener SSL", ConnectionMode.SERVER, typed(settings), true))
                .hasMessageContaining("add the issuer of the own certificate to the trust store");
    }

    /** The factory's own thread polls too; a test keeps it out by holding the factory's lock. */
    @Nested
    class InUse {

        private final LogLines log = new LogLines(ReloadingSslFactory.class.getName());
        private Path file;
        private ReloadingSslFactory factory;
        private SSLContext first;

        @BeforeEach
        void start(@TempDir Path own) throws IOException {
            file = Files.copy(NODE.pem(), own.resolve("node.pem"));
            factory = open(pem(file));
            first = factory.context();
        }

        @AfterEach
        void stop() {
            factory.close();
            log.close();
        }

        private void poll(int times, Instant now) {
            for (int i = 0; i < times; i++) {
                factory.poll(now);
            }
        }

        @Test
        void takes_a_new_file_once_it_has_stopped_changing() throws IOException {
            synchronized (factory) {
                Files.copy(OTHER.pem(), file, StandardCopyOption.REPLACE_EXISTING);
                poll(1, Instant.now());
                assertThat(factory.context()).isSameAs(first);

                poll(1, Instant.now());
                assertThat(factory.context()).isNotSameAs(first);
            }
        }

        @Test
        void keeps_the_old_certificate_with_one_line_while_the_file_is_half_written() throws IOException {
            Files.writeString(file, key(OTHER) + CERTIFICATE);
            poll(3, Instant.now());
            poll(1, Instant.now().plus(Duration.ofMinutes(1)));

            assertThat(factory.context()).isSameAs(first);
            assertThat(log.lines)
                    .singleElement()
                    .asString()
                    .startsWith("The old certificates stay in use for listener SSL: ");

            Files.writeString(file, key(OTHER) + chain(OTHER));
            poll(2, Instant.now());
            assertThat(factory.context()).isNotSameAs(first);
        }

        @Test
        void warns_once_a_day_during_the_last_month() {
            poll(1, factory.expiry().minus(Duration.ofDays(31)));
            assertThat(log.lines).isEmpty();

            poll(2, factory.expiry().minus(Duration.ofDays(29)));
            poll(2, factory.expiry().minus(Duration.ofDays(28)));
            assertThat(log.lines)
                    .hasSize(2)
                    .allMatch(line -> line.startsWith("Renew the certificate CN=node of listener SSL"));
        }
    }
}
