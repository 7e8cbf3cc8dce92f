package dev.millrace.cli.secure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.cli.main.Millrace;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands of {@code millrace secure} on one folder, since each certificate costs a process. */
@Tag("long")
class SecureFolderTest {

    @TempDir
    static Path parent;

    private static SecureFolder folder;

    @BeforeAll
    static void init() {
        folder = new SecureFolder(parent.resolve("secure"));
        secure(0, "init", "--node=a.test,10.0.0.1");
        secure(0, "node", "b.test");
        secure(0, "client", "node-1");
    }

    private static String secure(int status, String... arguments) {
        var output = new StringWriter();
        String[] all = Stream.of(List.of("secure"), List.of(arguments), List.of("--folder=" + folder.path()))
                .flatMap(List::stream)
                .toArray(String[]::new);
        assertThat(new Millrace(new PrintWriter(output), new PrintWriter(output)).execute(all))
                .as("%s", output)
                .isEqualTo(status);
        return output.toString();
    }

    private static X509Certificate[] node(int id) throws IOException {
        return new X509Certificate[] {
            Pem.read(folder.node(id).resolve("node.pem")).certificate()
        };
    }

    private static X509Certificate[] client() throws IOException {
        return new X509Certificate[] {Pem.read(folder.clientKey("node-1")).certificate()};
    }

    /** Returns the trust of node 2, and checks that the clients have the same. */
    private static X509TrustManager trust() throws IOException, GeneralSecurityException {
        String trusted = Files.readString(folder.node(2).resolve("ca.pem"));
        for (Path file : List.of(folder.adminFile(), folder.clientFile("node-1"))) {
            assertThat(PropertiesText.value(Files.readString(file), "ssl.truststore.certificates"))
                    .isEqualTo(trusted.strip());
        }
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (var certificate : CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(trusted.getBytes()))) {
            store.setCertificateEntry("authority-" + store.size(), certificate);
        }
        var factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        return (X509TrustManager) factory.getTrustManagers()[0];
    }

    @Test
    void only_the_owner_can_read_anything() throws IOException {
        try (Stream<Path> files = Files.walk(folder.path())) {
            assertThat(files)
                    .allSatisfy(file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                            .endsWith("------"));
        }
    }

    @Test
    void the_folder_of_a_node_has_one_key_and_not_the_administrators_password() throws IOException {
        String password = PropertiesText.value(Files.readString(folder.adminFile()), "sasl.jaas.config")
                .replaceFirst(".*password=\"(\\w+)\";", "$1");
        var texts = new StringBuilder();
        for (Path file : SecureFolder.entries(folder.node(2))) {
            texts.append(Files.readString(file));
        }

        assertThat(password).hasSize(32);
        assertThat(texts).containsOnlyOnce("BEGIN PRIVATE KEY").doesNotContain(password);
    }

    @Test
    void a_further_node_is_a_broker_of_the_same_cluster() throws IOException {
        assertThat(Files.readAllLines(folder.settings(2)))
                .contains(
                        "node.id=2",
                        "advertised.listeners=SASL_SSL://b.test:9092,SSL://b.test:9094",
                        "controller.quorum.bootstrap.servers=a.test:9093");
    }

    @Test
    void a_clients_certificate_does_not_pass_as_a_nodes() throws Exception {
        SecuredNode node = folder.nodes().get(0);
        var mapper = SslPrincipalMapper.fromRules(node.setting("ssl.principal.mapping.rules"));
        X509TrustManager trust = trust();

        assertThat("User:" + mapper.getName(node(2)[0].getSubjectX500Principal().getName()))
                .isEqualTo(node.setting("super.users"));
        assertThat(mapper.getName(client()[0].getSubjectX500Principal().getName()))
                .isEqualTo("node-1");
        trust.checkClientTrusted(client(), "EC");
        assertThatThrownBy(() -> trust.checkServerTrusted(client(), "ECDHE_ECDSA"))
                .hasMessageContaining("Extended key usage");
    }

    @ParameterizedTest
    @ValueSource(strings = {"OU=nodes", "node-1,OU=nodes", "../ca-key", "*", "ANONYMOUS"})
    void no_client_can_have_a_name_that_means_more(String name) {
        assertThat(secure(1, "client", name)).contains(name, "choose");
    }

    @Test
    void nothing_is_overwritten() {
        assertThat(secure(1, "init")).contains("has files");
        assertThat(secure(1, "client", "node-1")).contains("exists");
    }

    @Test
    void no_certificate_outlives_the_authority() {
        assertThat(secure(1, "renew", "--days=4000")).contains("lower --days");
    }

    @Test
    void each_step_of_a_rotation_accepts_the_certificates_of_the_steps_beside_it() throws Exception {
        X509Certificate[] former = node(1);
        assertThat(secure(1, "rotate", "issue")).contains("rotate trust");

        secure(0, "rotate", "trust");
        X509TrustManager both = trust();
        assertThat(secure(1, "rotate", "retire")).contains("rotate issue");
        secure(0, "rotate", "issue");
        assertThat(secure(0, "status")).contains("rotate retire", "a.test,10.0.0.1,localhost,127.0.0.1");
        assertThat(secure(1, "rotate", "trust")).contains("rotate retire");
        secure(0, "rotate", "retire");

        both.checkServerTrusted(former, "ECDHE_ECDSA");
        both.checkServerTrusted(node(1), "ECDHE_ECDSA");
        trust().checkServerTrusted(node(1), "ECDHE_ECDSA");
        assertThatThrownBy(() -> trust().checkClientTrusted(former, "EC")).isInstanceOf(CertificateException.class);
        assertThat(PropertiesText.value(
                        Files.readString(folder.clientFile("node-1")), "ssl.keystore.certificate.chain"))
                .isEqualTo(Pem.of(client()[0]).strip());
    }
}
